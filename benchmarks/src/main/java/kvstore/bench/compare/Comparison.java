package kvstore.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.Json;

/**
 * Runs an engine comparison. To isolate them from each other, the contenders get new JVMs and a new
 * directory in every run. Their order rotates between runs.
 *
 * @param runs the number of runs
 * @param directory the parent directory of the stores
 * @param javaOptions the user's JVM options, of which the contenders get the {@linkplain #isTuningOption tuning options}
 */
public record Comparison(
        LoadSettings load, List<Contender> contenders, int runs, Path directory, List<String> javaOptions) {
    static final String TMPDIR_FLAG = "-Djava.io.tmpdir=";

    /** Progress listener. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called before a contender is measured.
         *
         * @param turn the zero-based index of this measurement across all runs
         */
        void measuring(String contender, int run, int turn);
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

    /** Returns the total number of measurements: contenders times runs. */
    public int turns() {
        return contenders.size() * runs;
    }

    /**
     * Measures all contenders. If a contender fails, it has no results for that run and the reason is recorded.
     *
     * @param command the command line as typed
     */
    public ComparisonResult run(String command, Listener listener) throws IOException {
        MachineInfo machine = MachineInfo.look(directory);
        List<ComparisonResult.Run> done = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        int turns = 0;
        for (int run = 0; run < runs; run++) {
            int round = run;
            for (Contender contender : StoreRound.order(contenders, run)) {
                listener.measuring(contender.name(), run, turns++);
                StoreRound turn = StoreRound.take(
                        directory, contender.engine().name(), (own, _) -> done.add(measure(contender, round, own)));
                if (turn.failed()) {
                    failures.add(contender.name() + " in run " + (run + 1) + ": " + withAdvice(turn.failure()));
                }
            }
        }
        return new ComparisonResult(
                command,
                load,
                machine,
                contenders.stream().map(ComparisonResult.Entrant::of).toList(),
                runs,
                done,
                failures);
    }

    private static String withAdvice(String failure) {
        return failure.equals(ChildJvm.OUT_OF_MEMORY)
                ? failure + "; lower --num, or raise the heap, as in KV_JAVA_OPTS=-Xmx4g"
                : failure;
    }

    private ComparisonResult.Run measure(Contender contender, int run, Path own) throws IOException {
        if (contender.isFoundByName()) {
            // A halted process leaves its unpacked native libraries behind. The stores' disk may not allow executables.
            try (ScratchDirectory libraries =
                    ScratchDirectory.in(Path.of(System.getProperty("java.io.tmpdir")), "compare")) {
                libraries.mark();
                child("measure", contender, own, libraries.path()).run(Measurements.empty(), ChildJvm.NO_LIMIT);
                child("recover", contender, own, libraries.path()).run(Measurements.empty(), ChildJvm.NO_LIMIT);
            }
        } else { // a remote store already runs in its own process
            MeasuredProcess.measure(contender, load, own).close();
            MeasuredProcess.recover(contender, load, own);
        }
        List<ComparisonResult.Run> smaller = new ArrayList<>();
        for (int size : load.smallerSizes()) {
            smaller.add(results(contender, run, MeasuredProcess.directoryOf(size, load, own), List.of()));
        }
        return results(contender, run, own, smaller);
    }

    private static ComparisonResult.Run results(
            Contender contender, int run, Path own, List<ComparisonResult.Run> smaller) throws IOException {
        ProcessResults found = read(own.resolve(MeasuredProcess.FOUND), ProcessResults.class);
        return new ComparisonResult.Run(
                contender.name(),
                run,
                found,
                read(own.resolve(MeasuredProcess.RECOVERED), RecoveryResult.class),
                smaller);
    }

    private ChildJvm child(String step, Contender contender, Path own, Path libraries) {
        List<String> arguments = new ArrayList<>(List.of(step, own.toString()));
        List<String> ofLoad = load.toArguments();
        arguments.add(Integer.toString(ofLoad.size()));
        arguments.addAll(ofLoad);
        arguments.addAll(contender.toArguments());
        List<String> flags = new ArrayList<>(javaOptions);
        flags.addAll(LiveHeap.JVM_FLAGS);
        flags.addAll(List.of(TMPDIR_FLAG + libraries, "-cp", contender.classPath()));
        Class<?> launcher = contender.launcher();
        if (launcher == null) {
            return new ChildJvm(flags, MeasuredProcess.class, arguments);
        }
        arguments.add(0, MeasuredProcess.class.getName());
        return new ChildJvm(flags, launcher, arguments);
    }

    private static <T> T read(Path file, Class<T> type) throws IOException {
        if (!Files.exists(file)) {
            throw new IOException("its process left no figures");
        }
        return Json.read(Files.readString(file), type);
    }
}
