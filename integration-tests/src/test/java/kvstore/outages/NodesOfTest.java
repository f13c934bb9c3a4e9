package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cli.cluster.ClusterReport;
import kvstore.cli.cluster.LocalCluster;
import kvstore.cli.cluster.LocalNetwork;
import kvstore.cli.cluster.LocalNode;
import kvstore.cli.cluster.NodeProcesses;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.production.settings.SettingsClient;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.Project;
import org.jspecify.annotations.Nullable;

/** Three node processes, which are ended when this object is closed. */
final class NodesOfTest implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int SOME_WRITES = 200;

    /** The size of the port range: client ports at its start, Raft ports at its end. */
    private static final int PORTS = 210;

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final int PORT = 7401;
    private static final int ETCD_PORT_OFFSET = 10;

    private final LocalCluster cluster;
    private final @Nullable NodeNetwork network;

    NodesOfTest(Path directory) throws IOException, InterruptedException {
        this(directory, null);
    }

    /** @param network a network for three nodes; {@code null} to use this machine's network */
    NodesOfTest(Path directory, @Nullable NodeNetwork network) throws IOException, InterruptedException {
        this.network = network;
        List<String> program = program();
        cluster = new LocalCluster(
                directory, new NodeProcesses(network == null ? program : network.inNetworkOfNode(program)));
        if (network == null) {
            cluster.create(3, FreePorts.firstOf(PORTS));
        } else {
            create(directory, network);
        }
        try {
            cluster.start(cluster.nodes());
        } catch (IOException e) {
            AssertionError explained = explained(e);
            close(); // some nodes keep retrying, and would slow all later tests
            throw explained;
        }
    }

    private static void create(Path directory, NodeNetwork network) throws IOException {
        List<Member> members = Stream.of("n1", "n2", "n3")
                .map(name -> Member.newBuilder()
                        .setId(NodeName.newId(name))
                        .setAddress(network.addressOf(name) + ":" + PORT)
                        .setLogAddress(network.addressOf(name) + ":" + (PORT + 1))
                        .build())
                .toList();
        UUID id = UUID.randomUUID();
        UUID group = UUID.randomUUID();
        for (Member member : members) {
            Path node = directory.resolve(NodeName.of(member.getId()));
            ClusterNode.create(node, id, group, member, members, RealDisk.instance());
        }
    }

    /** Restarts the nodes with etcd ports, enables that API, and returns the addresses. */
    List<Address> enableEtcd() throws IOException, InterruptedException {
        killAll();
        cluster.serveEtcdFrom(Address.parse(nodes().get(0).address()).port() + ETCD_PORT_OFFSET);
        restartAll();
        List<Address> addresses = new ArrayList<>();
        for (LocalNode node : nodes()) {
            addresses.add(Address.parse(URI.create(node.awaitEtcdUrl()).getAuthority()));
        }
        try (NodeClient admin = new NodeClient(leader().address())) {
            new SettingsClient(admin).enableEtcd();
        }
        return addresses;
    }

    NodeNetwork network() {
        return Objects.requireNonNull(network, "this cluster has no network of its own");
    }

    List<Outage> possibleOutages() {
        return network == null ? Outage.OF_PROCESSES : List.of(Outage.values());
    }

    /** Returns the command for the launcher's jar with its CDS archive, which halves a node's startup time. */
    private static List<String> program() throws IOException, InterruptedException {
        Process launcher = new ProcessBuilder(Project.launcher().toString(), "--version")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (launcher.waitFor() != 0) {
            throw new IOException("kv --version has failed");
        }
        Path run = ROOT.resolve("cli/target/run");
        List<String> program = ShortLivedJvm.command("-Xmx256m", "-Dkv.log.ratis=true", "-Dkv.etcd.alwaysInline=true");
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(run, "*.jsa")) {
            archives.forEach(archive -> program.add("-XX:SharedArchiveFile=" + archive));
        }
        program.addAll(List.of("-jar", run.resolve("kv.jar").toString()));
        return program;
    }

    LocalCluster cluster() {
        return cluster;
    }

    LocalNode node(String name) throws IOException {
        return cluster.node(name);
    }

    List<LocalNode> nodes() throws IOException {
        return cluster.nodes();
    }

    List<LocalNode> othersThan(LocalNode node) throws IOException {
        return nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    /** The node that leads; there may be none for a moment. */
    LocalNode leader() throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (true) {
            try {
                return cluster.node("leader");
            } catch (IOException none) {
                if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                    throw explained(none);
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    /** Returns the failure with the nodes' current diagnostics added. */
    AssertionError explained(Throwable failure) throws IOException {
        return ExplainedFailure.of(failure, nodes());
    }

    void kill(LocalNode node) throws IOException, InterruptedException {
        cluster.kill(node);
    }

    void restart(LocalNode node) throws IOException, InterruptedException {
        start(node.name());
    }

    /** @param name null for all */
    private void start(@Nullable String name) throws IOException, InterruptedException {
        try {
            cluster.restart(name);
        } catch (IOException e) {
            throw explained(e);
        }
    }

    /** Kills all nodes almost simultaneously, so that none can finish another's work. */
    void killAll() throws IOException, InterruptedException {
        List<ProcessHandle> processes = new ArrayList<>();
        for (LocalNode node : nodes()) {
            ProcessHandle.of(node.pid().orElse(-1)).ifPresent(processes::add);
        }
        processes.forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle process : processes) {
            process.onExit().join();
        }
    }

    void restartAll() throws IOException, InterruptedException {
        start(null);
    }

    /** Returns when some more writes are done. */
    void awaitWrites(IntSupplier done) throws IOException, InterruptedException {
        int enough = done.getAsInt() + SOME_WRITES;
        long started = System.nanoTime();
        while (done.getAsInt() < enough) {
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw explained(new AssertionError("the cluster does not take writes"));
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Returns the distinct checksums of the nodes' data. */
    Set<Checksum> checksums() throws IOException, InterruptedException {
        return Set.copyOf(cluster.checksums());
    }

    /** Returns the problems that {@code kv cluster status} would report. */
    List<String> problems() throws IOException, InterruptedException {
        return ClusterReport.withMembershipCheck(cluster).problems();
    }

    LocalNode add() throws IOException, InterruptedException {
        return cluster.add();
    }

    void remove(LocalNode node) throws IOException, InterruptedException {
        cluster.members().remove(node.name());
    }

    /** Requests a rebalance, which shards the cluster if necessary. Returns whether the cluster is balanced. */
    boolean isEven() throws IOException, InterruptedException {
        try (NodeClient leader = new NodeClient(leader().address())) {
            return leader.balance().getEven();
        } catch (IOException noLeaderNow) {
            return false;
        }
    }

    /** Returns the partitions that the nodes inject themselves, which need no {@link NodeNetwork}. */
    LocalNetwork partitions() throws IOException {
        return cluster.network();
    }

    void stop() throws IOException, InterruptedException {
        cluster.stop(cluster.nodes());
    }

    /** Stops the process, as if its machine were suspended. */
    static void pause(LocalNode node) throws IOException, InterruptedException {
        signal("-STOP", node.pid().orElseThrow());
    }

    static void resume(LocalNode node) throws IOException, InterruptedException {
        signal("-CONT", node.pid().orElseThrow());
    }

    static void signal(String name, long process) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", name, Long.toString(process))
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("kill " + name + " " + process + " has failed");
        }
    }

    KvClient client() throws IOException {
        return client(TIMEOUT);
    }

    /** @param timeout how long a request is retried before it fails */
    KvClient client(Duration timeout) throws IOException {
        return KvClient.connect(addresses(), timeout);
    }

    /** Returns the addresses of all nodes, separated by commas. */
    String addresses() throws IOException {
        return nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    /** Returns when every node has applied what is committed, after the last write. */
    void awaitSameLog() throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (appliedIndexes().distinct().count() > 1) {
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw explained(new AssertionError("the nodes have applied different parts of the log"));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private Stream<Long> appliedIndexes() throws IOException {
        return nodes().stream()
                .map(node -> node.status()
                        .map(status -> status.getGroups(0).getApplied())
                        .orElse(-1L));
    }

    /** Reads the data of a stopped node. */
    static Map<String, String> contents(LocalNode node) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        forEach(node, (key, value) -> entries.put(new String(key, UTF_8), new String(value, UTF_8)));
        return entries;
    }

    /** The number of entries of a stopped node. */
    static long count(LocalNode node) throws IOException {
        LongAdder entries = new LongAdder();
        forEach(node, (key, value) -> entries.increment());
        return entries.sum();
    }

    private static void forEach(LocalNode node, BiConsumer<byte[], byte[]> entry) throws IOException {
        try (Stream<Path> inside = Files.list(node.directory())) {
            Path group = inside.filter(Files::isDirectory).findFirst().orElseThrow();
            StateDirectories states = new StateDirectories(group.resolve("data"), RealDisk.instance());
            try (GroupStore store = GroupStore.open(states.current(), StoreOptions.defaults());
                    Snapshot snapshot = store.snapshot();
                    Cursor cursor = snapshot.scan(KeyRange.all())) {
                while (cursor.next()) {
                    entry.accept(cursor.key(), cursor.value());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (LocalNode node : nodes()) {
            var unused = ProcessHandle.of(node.pid().orElse(-1)).map(ProcessHandle::destroyForcibly);
        }
    }
}
