package kvstore.course.compare.engines;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.course.compare.findings.Threshold;

/**
 * Runs an engine comparison, once. Each contender has its own JVM. All of them first warm up and count, side by side.
 * They then take turns at short runs in a rotating order, so that a change of the machine's speed affects all of them.
 */
public final class Comparison {
    /** The name of the file of {@link OwnData}, in the comparison's directory. */
    public static final String DATA_FILE = "data";

    private final String command;
    private final LoadSettings load;
    private final List<Contender> contenders;
    private final Path directory;
    private final Listener listener;
    private final MachineInfo machine;

    private final Map<Contender, Measurer> measurers = new LinkedHashMap<>();
    private final Map<String, Preparation> prepared = new LinkedHashMap<>();
    private final Map<String, Integer> storedMegabytes = new TreeMap<>();
    private final List<Run> done = new ArrayList<>();
    private final Map<Contender, String> failures = new LinkedHashMap<>();
    private int turn;

    /** Progress listener. */
    public interface Listener {
        /**
         * Called before a contender's turn.
         *
         * @param run the number of the run, from 1, or 0 for the warm-up
         * @param turn the zero-based index of this turn across all runs
         */
        void measuring(String contender, int run, int turn);

        /** Called with the results so far: once the counts are known, and then after each run. */
        void reached(ComparisonResult outcome) throws IOException;
    }

    /**
     * @param wrong the number of wrong results in the warm-up
     * @param javaOptions the tuning options that are in effect in the measuring process
     */
    record Preparation(List<Counts> counts, long wrong, List<String> javaOptions) {}

    /** Measures one contender. */
    interface Measurer extends Closeable {
        /** Warms up, and counts at each size. A remote store has no counts. */
        Preparation prepare() throws IOException;

        /** Runs the {@link HeapProbe}, if that applies. May be called during {@link #prepare}. */
        default OptionalInt storedMegabytes() throws IOException {
            return OptionalInt.empty();
        }

        /** Times all workloads on new stores. */
        Run run(int number) throws IOException;
    }

    @FunctionalInterface
    interface Starter {
        Measurer start(Contender contender, Path own) throws IOException;
    }

    /**
     * @param command the command line as typed
     * @param directory the parent directory of the stores
     */
    public Comparison(String command, LoadSettings load, List<Contender> contenders, Path directory, Listener listener)
            throws IOException {
        this.command = command;
        this.load = load;
        this.contenders = List.copyOf(contenders);
        this.directory = directory;
        this.listener = listener;
        this.machine = MachineInfo.look(directory);
    }

    /**
     * Measures all contenders. If a contender fails, the reason is recorded, and it takes no further turns.
     *
     * @param runs the number of runs, if the time allows
     * @param timeLimit after this time no further run begins, once there are enough for a finding
     * @param javaOptions see {@link JavaOptions#choose}
     */
    public ComparisonResult run(int runs, Duration timeLimit, List<String> javaOptions) throws IOException {
        // A killed process leaves its unpacked native libraries behind. The stores' disk may not allow executables.
        try (ScratchDirectory libraries =
                ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir")), "compare")) {
            libraries.mark();
            return run(
                    runs,
                    timeLimit,
                    (contender, own) -> contender.isLocal()
                            ? new ChildMeasurer(contender, load, own, libraries.path(), javaOptions)
                            : new MeasuredProcess(contender, load, own, System::nanoTime)); // it has its own process
        }
    }

    ComparisonResult run(int runs, Duration timeLimit, Starter starter) throws IOException {
        ExternalCpuLoad others = ExternalCpuLoad.since();
        long began = System.nanoTime();
        try {
            for (Contender contender : contenders) {
                Path own = Files.createDirectory(directory.resolve("contender-" + measurers.size()));
                measurers.put(contender, starter.start(contender, own));
            }
            prepare();
            listener.reached(result(0));
            for (int run = 0; run < runs && (run < Threshold.TIMED_ROUNDS || hasTime(began, timeLimit)); run++) {
                takeTurns(run);
                listener.reached(result(0));
            }
        } finally {
            for (Measurer measurer : measurers.values()) {
                measurer.close();
            }
        }
        return result(others.share()); // only now, when the children have exited, is their CPU time this process's
    }

    private void prepare() throws IOException {
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            Map<Contender, Future<Preparation>> preparations = new LinkedHashMap<>();
            Map<Contender, Future<OptionalInt>> probes = new LinkedHashMap<>();
            for (Contender contender : contenders.reversed()) { // later weeks take longer
                preparations.put(contender, threads.submit(measurer(contender)::prepare));
                probes.put(contender, threads.submit(measurer(contender)::storedMegabytes));
            }
            for (Contender contender : contenders) {
                listener.measuring(contender.name(), 0, turn++);
                try {
                    Preparation preparation =
                            requireNonNull(preparations.get(contender)).get();
                    requireNonNull(probes.get(contender))
                            .get()
                            .ifPresent(size -> storedMegabytes.put(contender.name(), size));
                    prepared.put(contender.name(), preparation);
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof IOException failure)) {
                        throw new IllegalStateException("cannot prepare " + contender.name(), e.getCause());
                    }
                    fail(contender, "the warm-up", failure);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the comparison was stopped");
        } finally {
            threads.shutdownNow();
        }
    }

    private void takeTurns(int run) {
        for (Contender contender : StoreRound.order(contenders, run + 1)) {
            listener.measuring(contender.name(), run + 1, turn++);
            try {
                if (!failures.containsKey(contender)) {
                    done.add(measurer(contender).run(run));
                }
            } catch (IOException e) {
                fail(contender, "run " + (run + 1), e);
            }
        }
    }

    private Measurer measurer(Contender contender) {
        return requireNonNull(measurers.get(contender));
    }

    private static boolean hasTime(long beganNanos, Duration limit) {
        return Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(limit) < 0;
    }

    private void fail(Contender contender, String when, IOException failure) {
        String advice = ChildJvm.OUT_OF_MEMORY.equals(failure.getMessage())
                ? "; lower --num, or raise the heap, as in KV_JAVA_OPTS=-Xmx4g"
                : "";
        failures.put(contender, contender.name() + " in " + when + ": " + failure.getMessage() + advice);
    }

    private ComparisonResult result(double otherLoad) {
        Map<String, Long> wrongInWarmUp = new TreeMap<>();
        prepared.forEach((name, preparation) -> wrongInWarmUp.put(name, preparation.wrong()));
        return new ComparisonResult(
                command,
                load,
                machine,
                prepared.values().stream()
                        .findFirst()
                        .map(Preparation::javaOptions)
                        .orElse(List.of()),
                contenders.stream().map(ComparisonResult.Entrant::of).toList(),
                done.stream().mapToInt(run -> run.run() + 1).max().orElse(0),
                List.copyOf(done),
                List.copyOf(failures.values()),
                prepared.values().stream()
                        .flatMap(preparation -> preparation.counts().stream())
                        .toList(),
                new TreeMap<>(storedMegabytes),
                wrongInWarmUp,
                otherLoad);
    }
}
