package kvstore.etcd.testing;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.Settings;
import kvstore.etcd.server.EtcdServer;
import kvstore.io.DiskSpace;
import kvstore.net.Login;
import kvstore.net.link.Encryption;
import kvstore.production.node.Supervision;
import kvstore.production.settings.SettingsClient;
import kvstore.waiting.Eventually;
import kvstore.waiting.InParallel;

/** Nodes in this process that serve the etcd API, each as {@code kv node} runs it. They are named n1, n2 and so on. */
public final class EtcdCluster implements Closeable {
    private static final long DISK_BYTES = 1L << 40;

    private final Path directory;
    private final Encryption encryption;
    private final ClusterTiming timing;
    private final Map<String, Running> running = new ConcurrentSkipListMap<>();
    private volatile long freeBytes = DISK_BYTES;

    /** One node, with a client that has the node's own credentials. */
    public record Running(ClusterNode node, Supervision supervision, EtcdServer server, EtcdClient client)
            implements Closeable {
        @Override
        public void close() throws IOException {
            try (node;
                    supervision;
                    server) {
                client.close();
            }
        }
    }

    public EtcdCluster(Path directory, Encryption encryption, ClusterTiming timing) {
        this.directory = directory;
        this.encryption = encryption;
        this.timing = timing;
    }

    /** Starts a cluster without TLS whose leader stays in place, and enables the API. */
    public static EtcdCluster enabled(int size, Path directory) throws Exception {
        return new EtcdCluster(directory, Encryption.NONE, TestCluster.STABLE)
                .create(size)
                .enable();
    }

    /** Starts the node that has been built in the directory n1. */
    public static EtcdCluster continued(Path directory) throws Exception {
        EtcdCluster cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.STABLE);
        cluster.start("n1");
        cluster.awaitReady();
        return cluster;
    }

    public EtcdCluster create(int size) throws Exception {
        for (String name : TestCluster.createNodes(size, directory).keySet()) {
            start(name);
        }
        awaitReady();
        return this;
    }

    /** Starts two of three nodes with the API in format 4, which lasts until n3 has been started. */
    public EtcdCluster createInFormatFour() throws Exception {
        var _ = TestCluster.createNodes(3, directory);
        start("n1");
        start("n2");
        awaitReady();
        TestCluster.propose(leader().node(), Settings.raiseFormat(Settings.EXTENSION));
        return this;
    }

    public EtcdCluster enable() throws Exception {
        try (NodeClient admin = admin()) {
            new SettingsClient(admin).enableEtcd();
        }
        return this;
    }

    private void awaitReady() throws Exception {
        Eventually.isTrue(() -> running.values().stream().map(Running::node).allMatch(TestCluster::isReady));
    }

    public void start(String name) throws IOException {
        Supervision supervision = new Supervision(encryption);
        serve(name, ClusterNode.start(directory.resolve(name), options(supervision)), supervision);
    }

    private NodeOptions options(Supervision supervision) {
        return NodeOptions.of(TestCluster.options())
                .with(supervision.protection())
                .withTiming(timing);
    }

    private void serve(String name, ClusterNode node, Supervision supervision) throws IOException {
        node.allowExperiments(List.of());
        supervision.monitor(node, () -> Optional.of(new DiskSpace(freeBytes, DISK_BYTES)));
        EtcdServer server = EtcdServer.start(node, supervision, 0);
        running.put(name, new Running(node, supervision, server, EtcdClient.to(server.url(), Login.of(encryption))));
    }

    public void stop(String name) throws IOException {
        Objects.requireNonNull(running.remove(name), name).close();
    }

    /**
     * Restarts a node with the files that {@code kill -9} would leave, so without its memtables. The node stays {@linkplain
     * #isolate isolated}.
     */
    public Running crashAndRestart(Running node) throws IOException {
        String name = NodeName.of(node.node.status().getNode());
        isolate(node, true);
        node.server.close();
        Path home = directory.resolve(name);
        Map<Path, byte[]> image = new HashMap<>();
        for (Path file : storeFiles(home)) {
            image.put(file, Files.readAllBytes(file));
        }
        stop(name);
        for (Path file : storeFiles(home)) {
            if (!image.containsKey(file)) {
                Files.delete(file);
            }
        }
        for (Map.Entry<Path, byte[]> file : image.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
        start(name);
        return node(name);
    }

    /** Returns the files of a node's store. Its Raft log is always durable, and needs no copy. */
    private static List<Path> storeFiles(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> file.endsWith("state-1/" + file.getFileName()))
                    .toList();
        }
    }

    /** Flushes a node's memtables by restarting it. */
    public void flush(Running node) throws Exception {
        String name = NodeName.of(node.node.status().getNode());
        stop(name);
        start(name);
        awaitReady();
    }

    public void fillDisks() {
        freeBytes = 0;
    }

    public List<Running> nodes() {
        return List.copyOf(running.values());
    }

    public Running node(String name) {
        return Objects.requireNonNull(running.get(name), name);
    }

    public Running leader() throws Exception {
        return Eventually.present(() -> nodes().stream()
                .filter(one -> one.node.control().extension().leads())
                .findFirst());
    }

    public Running follower() throws Exception {
        Running leader = leader();
        return nodes().stream().filter(one -> !one.equals(leader)).findFirst().orElseThrow();
    }

    /** Returns an administrative client for the leader. */
    public NodeClient admin() throws Exception {
        return new NodeClient(leader().node.address(), Login.of(encryption));
    }

    /** Partitions a node from all others, or heals that. */
    public void isolate(Running node, boolean isolated) throws IOException {
        partition(isolated ? List.of(node) : List.of());
    }

    /** Partitions some nodes from the others, and heals any earlier partition. */
    public void partition(List<Running> side) throws IOException {
        for (Running one : nodes()) {
            List<String> others = nodes().stream()
                    .filter(other -> side.contains(one) != side.contains(other))
                    .map(other -> other.node.status().getNode())
                    .toList();
            try (NodeClient admin = new NodeClient(one.node.address(), Login.of(encryption))) {
                admin.cutOff(others);
            }
        }
    }

    @Override
    public void close() throws IOException {
        InParallel.close(running.values());
        running.clear();
    }
}
