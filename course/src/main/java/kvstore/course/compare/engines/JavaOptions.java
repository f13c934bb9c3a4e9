package kvstore.course.compare.engines;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.bench.workload.Keys;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import org.jspecify.annotations.Nullable;

/** Chooses the options of the contenders' JVMs. */
public final class JavaOptions {
    /**
     * Short runs end before Java's optimising compiler does. It and a concurrent collector would take a processor from
     * the engine's background threads, and the times would show how far they have come.
     */
    static final List<String> FOR_SHORT_RUNS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private static final int SHORT_RUN_KEYS = 10_000;
    private static final long SHORT_RUN_BYTES = 16_000_000;

    private JavaOptions() {}

    /**
     * Returns the user's tuning options if there are any, and otherwise those that suit the runs.
     *
     * @param variables returns an environment variable
     */
    public static List<String> choose(
            LoadSettings load, List<Contender> contenders, Function<String, @Nullable String> variables) {
        boolean isTunedByUser = Stream.of("KV_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .flatMap(name -> tuning(variables.apply(name)))
                .findAny()
                .isPresent();
        return !isTunedByUser
                        && areShortRuns(
                                load, contenders.stream().map(Entrant::of).toList())
                ? FOR_SHORT_RUNS
                : tuning(variables.apply("KV_JAVA_OPTS")).toList(); // a child inherits the other two
    }

    /** Only the weeks' engines qualify: the production engines rely on that compiler, and RocksDB has no JVM to slow it. */
    static boolean areShortRuns(LoadSettings load, List<Entrant> entrants) {
        return load.entries() <= SHORT_RUN_KEYS
                && (long) load.entries() * (Keys.BYTES + load.valueBytes()) <= SHORT_RUN_BYTES
                && entrants.stream().allMatch(Entrant::isSimple);
    }

    /**
     * Whether a JVM option tunes the heap, the collector, the compiler or assertions. Agents, logs and system properties do
     * not: they may name a port or a file that this process holds, or a password that must not appear in a report.
     */
    static boolean isTuning(String option) {
        return option.matches("-X(?!log|run).*|-[ed]a(:.*)?");
    }

    private static Stream<String> tuning(@Nullable String variable) {
        return Stream.of(Objects.requireNonNullElse(variable, "").split("\\s+", -1))
                .filter(JavaOptions::isTuning);
    }
}
