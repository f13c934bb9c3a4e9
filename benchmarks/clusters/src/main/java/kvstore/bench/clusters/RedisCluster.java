package kvstore.bench.clusters;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Redis primary that fsyncs every write, with two replicas and {@code WAIT 1} after each write. This is the strongest
 * guarantee that Redis offers, and weaker than that of the other clusters: a replica acknowledges before it fsyncs, and
 * reads may be stale after a failure. {@code redis-server} must be on the path.
 */
final class RedisCluster implements Cluster {
    private static final int NODES = 3;
    private static final int FIRST_PORT = 18_801;

    private final Path directory;
    private final List<Process> nodes = new ArrayList<>();
    private final Queue<StatefulRedisConnection<byte[], byte[]>> free = new ConcurrentLinkedQueue<>();
    private @Nullable RedisClient client;

    RedisCluster(Path directory) {
        this.directory = directory;
    }

    @Override
    public String name() {
        return "Redis, WAIT 1";
    }

    @Override
    public void start() throws IOException, InterruptedException {
        for (int i = 0; i < NODES; i++) {
            Path node = Files.createDirectories(directory.resolve("r" + i));
            List<String> command = new ArrayList<>(List.of(
                    "redis-server",
                    "--port",
                    Integer.toString(FIRST_PORT + i),
                    "--bind",
                    "127.0.0.1",
                    "--dir",
                    node.toString(),
                    "--appendonly",
                    "yes",
                    "--appendfsync",
                    "always"));
            if (i > 0) {
                command.addAll(List.of("--replicaof", "127.0.0.1 " + FIRST_PORT));
            }
            nodes.add(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("r" + i + ".log").toFile())
                    .start());
        }
        client = RedisClient.create("redis://127.0.0.1:" + FIRST_PORT);
        while (free.isEmpty()) {
            try {
                free.add(client.connect(ByteArrayCodec.INSTANCE));
            } catch (RedisConnectionException notYet) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    /**
     * Sends a request on a pooled connection. {@code WAIT} blocks its connection, so each request in flight needs its
     * own.
     */
    private CompletableFuture<?> ask(Function<RedisAsyncCommands<byte[], byte[]>, CompletionStage<?>> request) {
        StatefulRedisConnection<byte[], byte[]> taken = free.poll();
        StatefulRedisConnection<byte[], byte[]> connection =
                taken == null && client != null ? client.connect(ByteArrayCodec.INSTANCE) : taken;
        if (connection == null) {
            throw new IllegalStateException("not started");
        }
        return request.apply(connection.async())
                .whenComplete((done, failure) -> free.add(connection))
                .toCompletableFuture();
    }

    @Override
    public CompletableFuture<?> put(byte[] key, byte[] value) {
        return ask(commands ->
                commands.set(key, value).thenCombine(commands.waitForReplication(1, 0), (ok, replicas) -> replicas));
    }

    @Override
    public CompletableFuture<?> get(byte[] key) {
        return ask(commands -> commands.get(key));
    }

    @Override
    public void putPatiently(byte[] key, byte[] value) {
        put(key, value).join();
    }

    @Override
    public List<ProcessHandle> processes() {
        return nodes.stream().filter(Process::isAlive).map(Process::toHandle).toList();
    }

    @Override
    public void close() {
        if (client != null) {
            client.shutdown();
        }
        nodes.forEach(Process::destroyForcibly);
    }
}
