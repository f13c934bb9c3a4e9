package kvstore.bench.servers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import kvstore.WriteBatch;
import kvstore.bench.process.Jcmd;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Program;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Provenance;
import kvstore.net.KvClient;

/**
 * {@code benchmarks/run pauses [GIGABYTES] [COLLECTOR ...]}: measures the garbage collection pauses of {@code ./kv node}
 * while writes fill its block cache. A forced full collection then shows the live heap and the worst case.
 */
public final class PausesMain {
    private static final List<String> COLLECTORS = List.of("Serial", "G1", "Z");
    private static final String ADDRESS = "127.0.0.1:22401";
    private static final int VALUE_BYTES = 4_000;
    private static final int KEYS_PER_BATCH = 50;
    private static final int BATCHES_IN_FLIGHT = 8;

    /** New tables are cached only while they fit into a quarter of the heap. */
    private static final int HEAP_PER_DATA = 5;

    /** Small memtables would make compactions take most of the run. */
    private static final String MEMTABLE = "--memtable-size=512MB";

    private PausesMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        long mebibytes = (long) (1024 * Double.parseDouble(arguments.length > 0 ? arguments[0] : "2"));
        List<String> collectors = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : COLLECTORS;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        System.out.println(
                "| collector | live heap | longest pause under load | forced full collection | node's CPU time |");
        System.out.println("|---|---:|---:|---:|---:|");
        for (String collector : collectors) {
            try (ScratchDirectory scratch = ScratchDirectory.in(parent, "pauses")) {
                measure(collector, mebibytes, scratch.path());
            }
        }
        System.out.println(
                "\n" + Provenance.of(machine, ("benchmarks/run pauses " + String.join(" ", arguments)).strip()));
    }

    private static void measure(String collector, long mebibytes, Path directory)
            throws IOException, InterruptedException {
        try (Program.Server server = start(collector, mebibytes, directory)) {
            server.awaitOutput("listens on " + ADDRESS); // until then, the port may belong to another server
            Process node = server.process();
            write((mebibytes << 20) / VALUE_BYTES);
            Duration cpu = node.info().totalCpuDuration().orElseThrow();
            String underLoad = Files.readString(directory.resolve("gc.log"));
            Jcmd.collectGarbage(node.toHandle());
            GcLog forced =
                    new GcLog(Files.readString(directory.resolve("gc.log")).substring(underLoad.length()));
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d MiB | %s | %s | %d s |%n",
                    collector,
                    forced.heapMebibytes(),
                    pause(new GcLog(underLoad)),
                    pause(forced),
                    cpu.toSeconds());
        }
    }

    private static Program.Server start(String collector, long mebibytes, Path directory) throws IOException {
        Program node = Program.kv(
                "node", "--data=n1", "--new", "--address=" + ADDRESS, MEMTABLE, "--cache-size=" + 2 * mebibytes + "MB");
        String heap = "-XX:+Use" + collector + "GC -Xmx" + HEAP_PER_DATA * mebibytes + "m";
        node.environment().put("KV_JAVA_OPTS", heap + " -Xlog:" + GcLog.TAGS + ":file=gc.log::filecount=0");
        return node.in(directory).serve(directory.resolve("node.log"));
    }

    /** Ascending keys and compressible values keep the run short. The cache holds the blocks uncompressed. */
    private static void write(long keys) throws IOException {
        byte[] value = new byte[VALUE_BYTES];
        Queue<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        try (KvClient client = KvClient.connect(ADDRESS, Duration.ofMinutes(2))) {
            for (long first = 0; first < keys; first += KEYS_PER_BATCH) {
                WriteBatch batch = new WriteBatch();
                for (long key = first; key < first + KEYS_PER_BATCH; key++) {
                    batch.put(ByteBuffer.allocate(Long.BYTES).putLong(key).array(), value);
                }
                inFlight.add(client.writeAsync(batch));
                if (inFlight.size() == BATCHES_IN_FLIGHT) {
                    inFlight.remove().join();
                }
            }
            inFlight.forEach(CompletableFuture::join);
        }
    }

    private static String pause(GcLog log) {
        OptionalDouble cpu = log.maxPauseCpuMillis();
        return String.format(Locale.ROOT, "%,.0f ms", log.longestPauseMillis())
                + (cpu.isPresent() ? String.format(Locale.ROOT, " (CPU %,.0f ms)", cpu.getAsDouble()) : "");
    }
}
