package kvstore.course.compare.engines;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.ChildSession;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.Json;

/**
 * Runs an engine comparison. Each contender has its own JVM, which first warms up and counts. The contenders then take
 * turns at short runs in a rotating order, so that a change of the machine's speed affects all of them.
 *
 * @param runs the number of runs, if the time allows
 * @param timeLimit after this time no further run begins, once there are enough for an interval
 * @param directory the parent directory of the stores
 * @param javaOptions the user's JVM options, of which the contenders get the {@linkplain #isTuningOption tuning options}
 */
public record Comparison(
        LoadSettings load,
        List<Contender> contenders,
        int runs,
        Duration timeLimit,
        Path directory,
        List<String> javaOptions) {
    static final String TMPDIR_FLAG = "-Djava.io.tmpdir=";

    /** Progress listener. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called before a contender's turn.
         *
         * @param run the number of the run, from 1, or 0 for the warm-up
         * @param turn the zero-based index of this turn across all runs
         */
        void measuring(String contender, int run, int turn);
    }

    /** @param wrong the number of wrong results in the warm-up */
    record Preparation(List<Counts> counts, long wrong) {}

    /** Measures one contender. */
    interface Measurer extends Closeable {
        /** Warms up, and counts at each size. A remote store has no counts. */
        Preparation prepare() throws IOException;

        /** Times all workloads on new stores. */
        Run run(int number) throws IOException;
    }

    @FunctionalInterface
    interface Starter {
        Measurer start(Contender contender, Path own) throws IOException;
    }

    public Comparison {
        contenders = List.copyOf(contenders);
        javaOptions = javaOptions.stream().filter(Comparison::isTuningOption).toList();
    }

    /**
     * Whether a JVM option tunes the heap, the collector, the compiler or assertions. Agents, logs and system properties do
     * not: they may name a port or a file that this process holds, or a password that must not appear in a report.
     */
    static boolean isTuningOption(String option) {
        return option.matches("-X(?!log|run).*|-[ed]a(:.*)?");
    }

    /** Returns the highest number of turns, including those of the warm-up. */
    public int turns() {
        return contenders.size() * (1 + runs);
    }

    /**
     * Measures all contenders. If a contender fails, the reason is recorded, and it takes no further turns.
     *
     * @param command the command line as typed
     */
    public ComparisonResult run(String command, Listener listener) throws IOException {
        // A killed process leaves its unpacked native libraries behind. The stores' disk may not allow executables.
        try (ScratchDirectory libraries =
                ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir")), "compare")) {
            libraries.mark();
            return run(
                    command,
                    listener,
                    (contender, own) -> contender.isFoundByName()
                            ? new Child(new ChildSession(child(contender, own, libraries.path())), own)
                            : new MeasuredProcess(
                                    contender, load, own, System::nanoTime)); // a remote store has its own process
        }
    }

    ComparisonResult run(String command, Listener listener, Starter starter) throws IOException {
        MachineInfo machine = MachineInfo.look(directory);
        ExternalCpuLoad others = ExternalCpuLoad.since();
        Map<Contender, Measurer> measurers = new LinkedHashMap<>();
        List<Counts> counts = new ArrayList<>();
        Map<String, Long> wrongInWarmUp = new TreeMap<>();
        List<Run> done = new ArrayList<>();
        Map<Contender, String> failures = new LinkedHashMap<>();
        long began = System.nanoTime();
        int run = 0;
        try {
            for (Contender contender : contenders) {
                Path own = Files.createDirectory(directory.resolve("contender-" + measurers.size()));
                measurers.put(contender, starter.start(contender, own));
            }
            for (int turn = 0; run <= runs && (run <= ReliabilityWarnings.ENOUGH_RUNS || hasTime(began)); run++) {
                for (Contender contender : StoreRound.order(contenders, run)) {
                    listener.measuring(contender.name(), run, turn++);
                    Measurer measurer = requireNonNull(measurers.get(contender));
                    try {
                        if (run == 0) {
                            Preparation prepared = measurer.prepare();
                            counts.addAll(prepared.counts());
                            wrongInWarmUp.put(contender.name(), prepared.wrong());
                        } else if (!failures.containsKey(contender)) {
                            done.add(measurer.run(run - 1));
                        }
                    } catch (IOException e) {
                        failures.put(contender, failure(contender, run, String.valueOf(e.getMessage())));
                    }
                }
            }
        } finally {
            for (Measurer measurer : measurers.values()) {
                measurer.close();
            }
        }
        return new ComparisonResult(
                command,
                load,
                machine,
                contenders.stream().map(ComparisonResult.Entrant::of).toList(),
                run - 1,
                done,
                List.copyOf(failures.values()),
                counts,
                wrongInWarmUp,
                others.share()); // only now, when the children have exited, does their CPU time count as this process's
    }

    private boolean hasTime(long beganNanos) {
        return Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(timeLimit) < 0;
    }

    private static String failure(Contender contender, int run, String reason) {
        return contender.name()
                + (run == 0 ? " in the warm-up: " : " in run " + run + ": ")
                + reason
                + (reason.equals(ChildJvm.OUT_OF_MEMORY)
                        ? "; lower --num, or raise the heap, as in KV_JAVA_OPTS=-Xmx4g"
                        : "");
    }

    private ChildJvm child(Contender contender, Path own, Path libraries) throws IOException {
        Files.writeString(own.resolve(MeasuredProcess.LOAD), Json.write(load));
        List<String> arguments = new ArrayList<>(List.of(own.toString()));
        arguments.addAll(contender.toArguments());
        List<String> flags = new ArrayList<>(javaOptions);
        flags.addAll(LiveHeap.JVM_FLAGS);
        flags.addAll(List.of(TMPDIR_FLAG + libraries, "-cp", contender.classPath()));
        Class<?> launcher = contender.launcher();
        if (launcher == null) {
            return new ChildJvm(flags, MeasuredProcess.class, arguments);
        }
        arguments.addFirst(MeasuredProcess.class.getName());
        return new ChildJvm(flags, launcher, arguments);
    }

    /** The parent's side of a {@link MeasuredProcess}. */
    private record Child(ChildSession session, Path own) implements Measurer {
        @Override
        public Preparation prepare() throws IOException {
            return request(MeasuredProcess.PREPARE, Preparation.class);
        }

        @Override
        public Run run(int number) throws IOException {
            return request(Integer.toString(number), Run.class);
        }

        private <T> T request(String request, Class<T> reply) throws IOException {
            session.request(request);
            return Json.read(Files.readString(own.resolve(MeasuredProcess.REPLY)), reply);
        }

        @Override
        public void close() {
            session.close();
        }
    }
}
