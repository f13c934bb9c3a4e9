package kvstore.bench.clusters;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper with default settings. A get is a {@code sync} followed by {@code getData}, which alone may return stale
 * data.
 */
final class ZooKeeperCluster implements Cluster {
    private static final int NODES = 3;
    private static final int FIRST_PORT = 18_701;
    private static final int FIRST_PEER_PORT = 18_711;
    private static final int FIRST_ELECTION_PORT = 18_721;
    private static final int SESSION_MILLIS = 10_000;

    private final Path directory;
    private final List<Process> nodes = new ArrayList<>();
    private @Nullable ZooKeeper client;

    ZooKeeperCluster(Path directory) {
        this.directory = directory;
    }

    @Override
    public String name() {
        return "ZooKeeper";
    }

    @Override
    public boolean warmsUpSlowly() {
        return true;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        String members = IntStream.range(0, NODES)
                .mapToObj(i -> "server." + (i + 1) + "=127.0.0.1:" + (FIRST_PEER_PORT + i) + ":"
                        + (FIRST_ELECTION_PORT + i) + "\n")
                .collect(Collectors.joining());
        for (int i = 0; i < NODES; i++) {
            Path node = Files.createDirectories(directory.resolve("z" + i));
            Files.writeString(node.resolve("myid"), Integer.toString(i + 1));
            Path settings = node.resolve("zoo.cfg");
            Files.writeString(
                    settings,
                    "tickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\ndataDir=" + node
                            + "\nclientPortAddress=127.0.0.1\nclientPort=" + (FIRST_PORT + i) + "\n" + members);
            nodes.add(new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx1000m", // as in ZooKeeper's start script
                            "-cp",
                            System.getProperty("java.class.path"),
                            QuorumPeerMain.class.getName(),
                            settings.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("z" + i + ".log").toFile())
                    .start());
        }
        String addresses = IntStream.range(0, NODES)
                .mapToObj(i -> "127.0.0.1:" + (FIRST_PORT + i))
                .collect(Collectors.joining(","));
        CountDownLatch connected = new CountDownLatch(1);
        ZKClientConfig settings = new ZKClientConfig();
        client = new ZooKeeper(
                addresses,
                SESSION_MILLIS,
                event -> {
                    if (event.getState() == KeeperState.SyncConnected) {
                        connected.countDown();
                    }
                },
                settings);
        if (!connected.await(60, TimeUnit.SECONDS)) {
            throw new IOException("ZooKeeper has no leader after a minute; see " + directory);
        }
    }

    private ZooKeeper client() {
        if (client == null) {
            throw new IllegalStateException("not started");
        }
        return client;
    }

    private static String path(byte[] key) {
        return "/" + new String(key, US_ASCII);
    }

    @Override
    public CompletableFuture<?> put(byte[] key, byte[] value) {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        set(path(key), value, done);
        return done;
    }

    private void set(String path, byte[] value, CompletableFuture<@Nullable Void> done) {
        client().setData(
                        path,
                        value,
                        -1,
                        (code, where, context, stat) -> {
                            if (code == Code.NONODE.intValue()) {
                                create(path, value, done);
                            } else {
                                complete(code, done);
                            }
                        },
                        null);
    }

    private void create(String path, byte[] value, CompletableFuture<@Nullable Void> done) {
        client().create(
                        path,
                        value,
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, where, context, name) -> {
                            if (code == Code.NODEEXISTS.intValue()) { // a concurrent request created it
                                set(path, value, done);
                            } else {
                                complete(code, done);
                            }
                        },
                        null);
    }

    private static void complete(int code, CompletableFuture<@Nullable Void> done) {
        if (code == Code.OK.intValue()) {
            done.complete(null);
        } else {
            done.completeExceptionally(KeeperException.create(Code.get(code)));
        }
    }

    @Override
    public CompletableFuture<?> get(byte[] key) {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        String path = path(key);
        CompletableFuture<@Nullable Void> synced = new CompletableFuture<>();
        client().sync(path, (code, where, context) -> complete(code, synced), null);
        client().getData(
                        path,
                        false,
                        (code, where, context, data, stat) ->
                                complete(code == Code.NONODE.intValue() ? Code.OK.intValue() : code, done),
                        null);
        return CompletableFuture.allOf(synced, done);
    }

    @Override
    public void putPatiently(byte[] key, byte[] value) throws IOException {
        while (true) {
            try {
                put(key, value).get(5, TimeUnit.SECONDS);
                return;
            } catch (InterruptedException e) {
                throw new IOException(e);
            } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
                sleepShortly();
            }
        }
    }

    private static void sleepShortly() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(5);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Override
    public List<ProcessHandle> processes() {
        return nodes.stream().filter(Process::isAlive).map(Process::toHandle).toList();
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(Process::destroyForcibly);
        if (client != null) {
            try {
                client.close(1);
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }
}
