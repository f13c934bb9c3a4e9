package kvstore.bench.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import kvstore.Compression;
import kvstore.bench.disk.DiskWorker.Part;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.Table;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code benchmarks/run disk}: compares two stores on more data than fit in memory, and prints Markdown tables. */
@Command(
        name = "benchmarks/run disk",
        mixinStandardHelpOptions = true,
        description =
                "Compares two stores on twice as much data as the machine or the container has memory. Linux only.")
public final class DiskMain implements Callable<Integer> {
    private static final int VALUE_BYTES = 200;
    private static final long MEMTABLE_BYTES = 64 << 20;
    private static final long CACHE_BYTES = 256 << 20;
    private static final long SECONDS = 6;
    private static final List<String> PUT_RESULTS =
            List.of(DiskWorker.PUTS, DiskWorker.PUT_PERCENTILE, DiskWorker.SLOW_PUTS, DiskWorker.SLOWEST_PUT);

    @Option(names = "--store", paramLabel = "NAME", description = "Default ${DEFAULT-VALUE}.")
    String store = "leveled";

    @Option(names = "--peer", paramLabel = "NAME", description = "Default ${DEFAULT-VALUE}.")
    String peer = "rocksdb-bloom";

    @Option(names = "--dir", paramLabel = "DIR", description = "Where the stores are created, one at a time.")
    Path directory = Path.of(System.getProperty("kvstore.bench.directory", "."));

    @Option(
            names = "--parts",
            paramLabel = "PART",
            split = ",",
            description = "Some of ${COMPLETION-CANDIDATES}. Default: all but PACED and SORTED.")
    List<Part> parts = List.of(Part.MIXED, Part.QUEUE, Part.LARGE, Part.INDEXES);

    @Option(
            names = "--size",
            paramLabel = "FACTOR",
            description = "The data as a multiple of the memory. Default ${DEFAULT-VALUE}.")
    double size = 2;

    /** Exits with status 0 on success, 1 on failure and 2 on a usage error. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DiskMain())
                .setExecutionExceptionHandler((e, line, parsed) -> {
                    line.getErr().println("benchmarks/run: " + e.getMessage());
                    return e instanceof IllegalArgumentException ? CommandLine.ExitCode.USAGE : 1;
                })
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        List<SubjectProvider> providers = List.of(Subjects.named(store), Subjects.named(peer));
        MachineInfo machine = MachineInfo.look(directory);
        long count = (long) (size * machine.memoryBytes() / (Keys.BYTES + VALUE_BYTES));
        if (count < 1) {
            throw new IllegalArgumentException("--size " + size + " gives no keys; choose a larger factor, such as 2");
        }
        Plan plan = new Plan(List.of(), count, VALUE_BYTES, 1, MEMTABLE_BYTES, CACHE_BYTES, SECONDS, 1)
                .with(Compression.LZ4, 0, 0);
        String data = String.format(Locale.ROOT, "%,d keys, %.1f GB. ", count, plan.payloadBytes() / 1e9);
        System.err.println(data);
        Map<String, Double> ours = new LinkedHashMap<>();
        Map<String, Double> theirs = new LinkedHashMap<>();
        for (Part part : parts) {
            if (part != Part.PACED) {
                List<Measurements> ourRounds = new ArrayList<>();
                List<Measurements> theirRounds = new ArrayList<>();
                while (ourRounds.size() < (part == Part.LARGE ? DiskWorker.ROUNDS : 1)) {
                    ourRounds.add(new Measurements(measure(part, providers.get(0), plan, "-XX:+UseG1GC")));
                    theirRounds.add(new Measurements(measure(part, providers.get(1), plan)));
                }
                ours.putAll(DiskWorker.medians(ourRounds).metrics());
                theirs.putAll(DiskWorker.medians(theirRounds).metrics());
            }
        }
        Table table = new Table("", List.of(store, peer, "ratio"));
        ours.forEach((row, our) -> {
            double their = theirs.getOrDefault(row, Double.NaN);
            table.row(
                    row,
                    List.of(
                            cell(row, our),
                            cell(row, their),
                            their == 0 ? "" : Numbers.ratio(OptionalDouble.of(our / their))));
        });
        MarkdownPage page = new MarkdownPage();
        if (!table.isEmpty()) {
            page.table(table);
        }
        if (parts.contains(Part.PACED)) {
            page.table(atPeersRate(plan, theirs));
        }
        page.paragraph("Median of " + DiskWorker.ROUNDS + " rounds for YCSB and large values, otherwise one run, with "
                + data + Provenance.of(machine, "benchmarks/run disk"));
        System.out.print(page.end());
        return 0;
    }

    /**
     * Runs the peer at full speed, and then the store at the rate that the peer reached. The collector is explicit,
     * because Java's choice depends on the memory limit.
     *
     * @param mixed the peer's results so far; its fill, if there was one, is the first run
     */
    private Table atPeersRate(Plan plan, Map<String, Double> mixed) throws IOException {
        Table table = new Table("at the peer's rate", PUT_RESULTS);
        for (int run = 1; run <= DiskWorker.ROUNDS; run++) {
            Map<String, Double> theirs = run == 1 && mixed.containsKey(DiskWorker.PUTS)
                    ? mixed
                    : measure(Part.PACED, Subjects.named(peer), plan);
            table.row("run " + run + ", " + peer, putCells(theirs));
            int rate = (int) Math.round(theirs.getOrDefault(DiskWorker.PUTS, 0.0));
            Plan paced = plan.with(plan.compression(), 0, rate);
            for (String collector : run == 1 ? List.of("G1", "Serial") : List.of("G1")) {
                Map<String, Double> ours =
                        measure(Part.PACED, Subjects.named(store), paced, "-XX:+Use" + collector + "GC");
                table.row("run " + run + ", " + store + ", " + collector, putCells(ours));
            }
        }
        return table;
    }

    private static List<String> putCells(Map<String, Double> results) {
        return PUT_RESULTS.stream()
                .map(name -> cell(name, results.getOrDefault(name, Double.NaN)))
                .toList();
    }

    private static String cell(String name, double value) {
        return name.equals(DiskWorker.SLOW_PUTS)
                ? Long.toString(Math.round(value))
                : Numbers.rate(OptionalDouble.of(value));
    }

    /**
     * Returns a heap of which three memtables and the cache take two thirds, as with the store's default sizes. Garbage
     * would fill a larger one, at the cost of the page cache.
     */
    private static long heapBytes(Part part) {
        long cacheBytes = part == Part.INDEXES ? DiskWorker.SMALL_CACHE_BYTES : CACHE_BYTES;
        return (3 * MEMTABLE_BYTES + cacheBytes) * 3 / 2;
    }

    private Map<String, Double> measure(Part part, SubjectProvider provider, Plan plan, String... javaOptions)
            throws IOException {
        List<String> java = new ArrayList<>(List.of("-Xmx" + heapBytes(part), ChildJob.EXIT_WITHOUT_MEMORY));
        java.addAll(List.of(javaOptions));
        System.err.println(part + ": " + provider.name());
        Measurements measured = Measurements.empty();
        try (ScratchDirectory scratch = ScratchDirectory.in(directory, "disk")) {
            new ChildJob(part.name(), provider, plan, scratch.path())
                    .run(DiskWorker.class, java, measured, ChildJvm.NO_LIMIT);
        }
        return measured.metrics();
    }
}
