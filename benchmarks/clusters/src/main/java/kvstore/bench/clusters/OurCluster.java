package kvstore.bench.clusters;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.bench.workload.Transfers;
import kvstore.cli.cluster.LocalCluster;
import kvstore.cli.cluster.LocalNode;
import kvstore.cli.cluster.NodeProcesses;
import kvstore.net.KvClient;
import org.jspecify.annotations.Nullable;

/** This project's cluster, run from the jar and the class data sharing archive that {@code ./kv} built. */
final class OurCluster implements Cluster {
    private static final int FIRST_PORT = 18_401;

    private final Kind kind;
    private final LocalCluster cluster;
    private @Nullable KvClient client;

    /** The node configurations. */
    enum Kind {
        /** With the C1 and C2 JIT compilers, as {@code kv node} runs. */
        USUAL("ours", "-XX:TieredStopAtLevel=4"),
        ENCRYPTED("with TLS", "-XX:TieredStopAtLevel=4"),
        /** With C1 only, as {@code kv cluster start} runs on a small machine. */
        QUICK("quick compiler", "-XX:TieredStopAtLevel=1");

        private final String column;
        private final String javaOptions;

        Kind(String column, String javaOptions) {
            this.column = column;
            this.javaOptions = javaOptions;
        }

        String column() {
            return column;
        }
    }

    OurCluster(Path directory, Kind kind) {
        this.kind = kind;
        this.cluster = new LocalCluster(directory, program(kind.javaOptions));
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
        return kind != Kind.QUICK;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        cluster.create(3, FIRST_PORT);
        if (kind == Kind.ENCRYPTED) {
            cluster.certificates().create();
        }
        cluster.start(cluster.nodes());
        client = KvClient.connect(
                cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(",")), cluster.login());
    }

    private KvClient client() {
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
        for (ProcessHandle node : processes()) {
            node.destroyForcibly();
            node.onExit().join(); // before its directory is deleted
        }
    }
}
