package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.admin.cluster.RebalanceDriver;
import kvstore.bench.process.AtExit;
import kvstore.bench.workload.Transfers;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.ports.TcpProxy;
import kvstore.production.settings.SettingsClient;
import org.jspecify.annotations.Nullable;

/** This project's cluster, run from the jar and the class data sharing archive that {@code ./kv} built. */
final class OurCluster implements Cluster {
    private static final int NODES = 3;
    private static final int FIRST_PORT = 18_401;
    private static final int FIRST_RAFT_PORT = FIRST_PORT + 200;
    private static final int FIRST_ETCD_PORT = FIRST_PORT + 50;
    private static final long START_SECONDS = 60;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(30);

    private final Kind kind;
    private final Path directory;
    private final NodeProcesses program;
    private final LocalCluster cluster;

    /** The nodes are detached, so Ctrl-C would not reach them. */
    private final Closeable running;

    private @Nullable KvClient client;

    /** The node configurations. */
    enum Kind {
        STANDARD("ours"),
        ENCRYPTED("with TLS");

        private final String column;

        Kind(String column) {
            this.column = column;
        }

        String column() {
            return column;
        }
    }

    OurCluster(Path directory, Kind kind) {
        this(directory, kind, "");
    }

    /** @param javaOptions more options for the nodes */
    OurCluster(Path directory, Kind kind, String javaOptions) {
        this.kind = kind;
        this.directory = directory;
        this.program = program(javaOptions);
        this.cluster = new LocalCluster(directory, program);
        this.running = AtExit.closing(() -> kill(processes()));
    }

    /** Returns a node launcher that uses the build output of {@code ./kv}. */
    private static NodeProcesses program(String javaOptions) {
        Path built = Path.of(System.getProperty("kvstore.home"), "cli", "target", "run");
        try (Stream<Path> files = Files.list(built)) {
            String archive = files.map(Path::toString)
                    .filter(file -> file.endsWith(".jsa"))
                    .findFirst()
                    .orElse("");
            return NodeProcesses.of(built.resolve("kv.jar").toString(), archive, javaOptions);
        } catch (IOException e) {
            throw new UncheckedIOException("run './kv --version' first", e);
        }
    }

    @Override
    public String name() {
        return kind.column;
    }

    @Override
    public boolean warmsUpSlowly() {
        return true;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        start(NODES);
    }

    void start(int nodes) throws IOException, InterruptedException {
        cluster.create(nodes, FIRST_PORT);
        if (kind == Kind.ENCRYPTED) {
            cluster.certificates().create();
        }
        cluster.start(cluster.nodes());
        connect();
    }

    /** Shards the data if necessary, and blocks until replicas and leaders are evenly distributed. */
    void balance(int shards) throws IOException, InterruptedException {
        var _ = RebalanceDriver.of(cluster, shards).finish(progress -> {});
    }

    /** Returns the number of log entries that all Raft groups together have committed. */
    long committedEntries() throws IOException {
        Map<String, Long> byGroup = new HashMap<>();
        for (LocalNode node : cluster.nodes()) {
            try (NodeClient connection = new NodeClient(node.address(), cluster.login())) {
                for (GroupStatus group : connection.status(STATUS_TIMEOUT).getGroupsList()) {
                    byGroup.merge(group.getGroup(), group.getCommitted(), Math::max);
                }
            }
        }
        return byGroup.values().stream().mapToLong(Long::longValue).sum();
    }

    SlotMap shards() throws IOException {
        return new SlotMap(
                cluster.node("leader").status().orElseThrow().getPlacement().getGroupsList());
    }

    /** Changes a cluster setting; an empty value restores its default. */
    void set(String setting, String value) throws IOException, InterruptedException {
        cluster.ask(node -> {
            new SettingsClient(node).change(setting, before -> ByteString.copyFromUtf8(value));
            return true;
        });
    }

    /** Opens and closes a snapshot of all shards. */
    void snapshot() throws IOException {
        client().snapshot().close();
    }

    /** Starts nodes that serve the etcd API, and returns their addresses for it, starting with the leader's. */
    List<Address> startWithEtcd(int nodes) throws IOException, InterruptedException {
        cluster.create(nodes, FIRST_PORT);
        cluster.serveEtcdFrom(FIRST_ETCD_PORT);
        cluster.start(cluster.nodes());
        cluster.ask(node -> {
            new SettingsClient(node).enableEtcd();
            return true;
        });
        return etcdEndpoints(cluster);
    }

    static List<Address> etcdEndpoints(LocalCluster cluster) throws IOException, InterruptedException {
        LocalNode leader = cluster.node("leader");
        List<Address> addresses = new ArrayList<>();
        for (LocalNode node : cluster.nodes()) {
            Address address = Address.parse(URI.create(node.awaitEtcdUrl()).getAuthority());
            addresses.add(node.equals(leader) ? 0 : addresses.size(), address);
        }
        return addresses;
    }

    /** Starts the nodes so that their Raft traffic passes through a proxy. */
    void startBehind(TcpProxy proxy) throws IOException, InterruptedException {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            members.add(Member.newBuilder()
                    .setId("n" + (i + 1))
                    .setAddress("127.0.0.1:" + (FIRST_PORT + i))
                    .setLogAddress("127.0.0.1:" + proxy.forwardTo(FIRST_RAFT_PORT + i))
                    .build());
        }
        UUID id = UUID.randomUUID();
        UUID group = UUID.randomUUID();
        for (Member member : members) {
            Path node = directory.resolve(member.getId());
            ClusterNode.create(node, id, group, member, members, RealDisk.instance());
            program.start(
                    List.of("node", "--data", node.toString(), "--listen", member.getAddress()),
                    new LocalNode(node, member).log());
        }
        long started = System.nanoTime();
        for (LocalNode node : cluster.nodes()) {
            while (node.status().isEmpty()) {
                if (System.nanoTime() - started > TimeUnit.SECONDS.toNanos(START_SECONDS)) {
                    throw new IOException(node.name() + " has not started: " + Files.readString(node.log()));
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
        connect();
    }

    private void connect() throws IOException {
        client = KvClient.connect(addresses(), cluster.login());
    }

    String addresses() throws IOException {
        return cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    KvClient client() {
        if (client == null) {
            throw new IllegalStateException("not started");
        }
        return client;
    }

    Transfers.Bank bank() {
        return new Transfers.StoreBank(client());
    }

    @Override
    public CompletableFuture<?> put(byte[] key, byte[] value) {
        return client().putAsync(key, value);
    }

    @Override
    public CompletableFuture<?> get(byte[] key) {
        return client().getAsync(key);
    }

    @Override
    public void scan(byte[] from, int entries) throws IOException {
        int left = entries;
        try (Cursor cursor = client().scan(KeyRange.of(from, null))) {
            while (left > 0 && cursor.next()) {
                left--;
            }
        }
    }

    @Override
    public void putPatiently(byte[] key, byte[] value) throws IOException {
        client().put(key, value);
    }

    @Override
    public void killLeader() throws IOException, InterruptedException {
        cluster.kill(cluster.node("leader"));
    }

    @Override
    public List<ProcessHandle> processes() throws IOException {
        return processes(cluster);
    }

    static List<ProcessHandle> processes(LocalCluster cluster) throws IOException {
        List<ProcessHandle> processes = new ArrayList<>();
        for (LocalNode node : cluster.nodes()) {
            if (node.pid().isPresent()) {
                ProcessHandle.of(node.pid().getAsLong()).ifPresent(processes::add);
            }
        }
        return processes;
    }

    @Override
    public void close() throws IOException {
        if (client != null) {
            client.close();
        }
        running.close();
    }

    static void kill(List<ProcessHandle> nodes) {
        for (ProcessHandle node : nodes) {
            node.destroyForcibly();
            node.onExit().join(); // before its directory is deleted
        }
    }
}
