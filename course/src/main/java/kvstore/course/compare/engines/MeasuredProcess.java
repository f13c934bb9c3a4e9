package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import kvstore.base.FileTree;
import kvstore.course.compare.engines.Comparison.Preparation;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.bench.process.ChildSession;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.MemoryWatch;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;

/** Measures one contender, usually in a child process that lives for the whole comparison. */
public final class MeasuredProcess implements Comparison.Measurer {
    /** The request for {@link #prepare}. Any other request is the number of a run. */
    static final String PREPARE = "prepare";

    /** The file with the {@link LoadSettings}. */
    static final String LOAD = "load.json";

    /** The file with the reply to the last request. */
    static final String REPLY = "reply.json";

    private final Contender contender;
    private final LoadSettings load;
    private final Path directory;
    private final LongSupplier clock;
    private final EngineEvents events = new EngineEvents();
    private final MemoryWatch memory = new MemoryWatch();
    private final List<Counts> counts = new ArrayList<>();
    private int stores;
    private long wrongInWarmUp;

    /** @param clock times the operations, in nanoseconds */
    MeasuredProcess(Contender contender, LoadSettings load, Path directory, LongSupplier clock) {
        this.contender = contender.withOptions(contender.options().withListener(events));
        this.load = load;
        this.directory = directory;
        this.clock = clock;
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
        warmUp();
        for (int size : contender.isFoundByName() ? load.sizes() : List.<Integer>of()) {
            Path own = newDirectory();
            counts.add(CountingRun.count(contender, load.at(size), own));
            FileTree.delete(own);
        }
        warmUp();
        return new Preparation(counts, wrongInWarmUp);
    }

    private void warmUp() throws IOException {
        wrongInWarmUp += measure(load.warmUp(), 0, List.of()).wrong();
    }

    @Override
    public Run run(int number) throws IOException {
        List<Run> smaller = new ArrayList<>();
        for (int size : load.smallerSizes()) {
            smaller.add(measure(load.at(size), number, List.of()));
        }
        return measure(load, number, smaller);
    }

    /** Runs the workloads of each store. The last store's statistics are reported, and it is recovered. */
    private Run measure(LoadSettings sized, int number, List<Run> smaller) throws IOException {
        Path own = newDirectory();
        List<WorkloadResult> phases = new ArrayList<>();
        List<Run> runs = new ArrayList<>();
        for (List<Workload> workloads : sized.stores()) {
            try (ContenderRun run = new ContenderRun(contender, sized, workloads, own, clock)) {
                for (Workload workload : workloads) {
                    run.run(workload);
                }
                phases.addAll(run.phases());
                if (workloads.equals(sized.stores().getLast())) {
                    Measurements peaks = Measurements.empty();
                    memory.addTo(peaks);
                    ProcessResults found = run.found(events.mark(phases), Map.copyOf(peaks.metrics()));
                    runs.add(new Run(contender.name(), number, found, run.recover(tablesPerGet(sized)), smaller));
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

    /** Each store needs a new path, by which a remote engine recognises that it must empty its store. */
    private Path newDirectory() throws IOException {
        return Files.createDirectories(directory.resolve("stores-" + stores++));
    }

    @Override
    public void close() {
        events.close();
        memory.close();
    }
}
