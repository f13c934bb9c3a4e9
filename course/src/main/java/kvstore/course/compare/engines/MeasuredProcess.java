package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import kvstore.Durability;
import kvstore.base.FileTree;
import kvstore.bench.process.ChildSession;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.MemoryWatch;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import kvstore.course.compare.engines.Comparison.Preparation;
import kvstore.course.compare.engines.ComparisonResult.Run;

/** Measures one contender, usually in a child process that lives for the whole comparison. */
public final class MeasuredProcess implements Comparison.Measurer {
    /** The request for {@link #prepare}. Any other request is the number of a run. */
    static final String PREPARE = "prepare";

    /** The file with the {@link LoadSettings}. */
    static final String LOAD = "load.json";

    /** The file with the reply to the last request. */
    static final String REPLY = "reply.json";

    /** Large enough for a flush to take much longer than the few fsyncs that begin a new log. */
    private static final long BURST_MEMTABLE_BYTES = 4 << 20;

    private final Contender contender;
    private final LoadSettings load;
    private final Path directory;
    private final Setup setup;
    private final Optional<PageCache> cache;
    private final EngineEvents events = new EngineEvents();
    private final MemoryWatch memory = new MemoryWatch();
    private final List<Counts> counts = new ArrayList<>();
    private int stores;
    private long wrongInWarmUp;

    /** @param clock times the operations, in nanoseconds */
    MeasuredProcess(Contender contender, LoadSettings load, Path directory, LongSupplier clock) throws IOException {
        this.contender = contender.withOptions(contender.options().withListener(events));
        this.load = load;
        this.directory = directory;
        this.setup = new Setup(this.contender, load, directory.resolveSibling(Comparison.DATA_FILE), clock);
        this.cache = has(Probe.READCOLD) ? PageCache.of(directory) : Optional.empty();
    }

    /**
     * Entry point of the child process.
     *
     * @param arguments the directory that holds the load, and the contender
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        LoadSettings load = Json.read(directory.resolve(LOAD), LoadSettings.class);
        Contender contender = Contender.fromArguments(List.of(arguments).subList(1, arguments.length));
        MeasuredProcess process = new MeasuredProcess(contender, load, directory, System::nanoTime);
        ChildSession.serve(request -> Files.writeString(
                directory.resolve(REPLY),
                Json.write(request.equals(PREPARE) ? process.prepare() : process.run(Integer.parseInt(request)))));
    }

    /** Counting comes between the warm-up runs, because its wrappers and traces make the JIT discard compiled code. */
    @Override
    public Preparation prepare() throws IOException {
        if (!ContenderRun.javaArguments().containsAll(JavaOptions.FOR_SHORT_RUNS)) {
            warmUp(); // the quick compiler needs only the second
        }
        for (int size : contender.isLocal() ? load.sizes() : List.<Integer>of()) {
            Path own = newDirectory();
            counts.add(CountingRun.count(setup.with(load.at(size)), own));
            FileTree.delete(own);
        }
        warmUp();
        return new Preparation(
                counts,
                wrongInWarmUp,
                ContenderRun.javaArguments().stream()
                        .filter(JavaOptions::isTuning)
                        .toList());
    }

    private void warmUp() throws IOException {
        wrongInWarmUp += measure(load.warmUp(), 0, List.of(), -1).wrong();
    }

    @Override
    public Run run(int number) throws IOException {
        double longestPut = has(Probe.BURST) ? longestPutMillis() : -1;
        List<Run> smaller = new ArrayList<>();
        for (int size : load.smallerSizes()) {
            smaller.add(measure(load.at(size), number, List.of(), longestPut));
        }
        return measure(load, number, smaller, longestPut);
    }

    private boolean has(Probe probe) {
        return contender.isLocal() && load.probes().contains(probe);
    }

    /**
     * Causes a single flush. In the workloads, the writer outruns the flushes of a small memtable, and then waits for them
     * even if they run in the background.
     */
    private double longestPutMillis() throws IOException {
        long memtableBytes = contender.hasSetting("memtable")
                ? Math.max(BURST_MEMTABLE_BYTES, contender.options().memtableBytes())
                : BURST_MEMTABLE_BYTES;
        Setup burst = setup.with(load.burst(memtableBytes))
                .with(contender.withOptions(
                        contender.options().withMemtableBytes(memtableBytes).withDurability(Durability.OS)));
        Path own = newDirectory();
        try (ContenderRun run = new ContenderRun(burst, burst.load().workloads(), own)) {
            run.run(Workload.FILLRANDOM);
            return run.phases().getFirst().nanos().getMaxValue() / 1e6;
        } finally {
            FileTree.delete(own);
        }
    }

    /** Runs the workloads of each store. The last store's statistics are reported, and it is recovered. */
    private Run measure(LoadSettings sized, int number, List<Run> smaller, double longestPut) throws IOException {
        Path own = newDirectory();
        List<WorkloadResult> phases = new ArrayList<>();
        List<Run> runs = new ArrayList<>();
        for (List<Workload> workloads : sized.stores()) {
            try (ContenderRun run = new ContenderRun(setup.with(sized), workloads, own)) {
                for (Workload workload : workloads) {
                    run.run(workload);
                }
                phases.addAll(run.phases());
                if (workloads.equals(sized.stores().getLast())) {
                    Measurements peaks = Measurements.empty();
                    memory.addTo(peaks);
                    ProcessResults found = run.found(events.mark(phases), Map.copyOf(peaks.metrics()));
                    runs.add(new Run(
                            contender.name(),
                            number,
                            found,
                            run.recover(tablesPerGet(sized), cache),
                            smaller,
                            longestPut));
                }
            }
        }
        FileTree.delete(own);
        return runs.getFirst();
    }

    private double tablesPerGet(LoadSettings sized) {
        return counts.stream()
                .filter(counted -> counted.keys() == sized.entries())
                .mapToDouble(Counts::tablesPerGet)
                .findFirst()
                .orElse(-1);
    }

    /** Each store needs a new path, by which a remote store recognises that it must delete its keys. */
    private Path newDirectory() throws IOException {
        return Files.createDirectories(directory.resolve("stores-" + stores++));
    }

    @Override
    public void close() {
        events.close();
        memory.close();
    }
}
