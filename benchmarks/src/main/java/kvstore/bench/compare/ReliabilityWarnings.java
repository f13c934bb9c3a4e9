package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Warnings about conditions that make a comparison's results unreliable. */
final class ReliabilityWarnings {
    private static final int ENOUGH_RUNS = 3;
    private static final double LARGE_SPREAD = 0.15;
    private static final double SHORTEST_SECONDS = 0.05;

    private ReliabilityWarnings() {}

    /** Returns one line per warning, each with a suggested action. */
    static List<String> of(ComparisonResult outcome) {
        List<String> warnings = new ArrayList<>();
        if (outcome.machine().busy()) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "something else was running: the load average was %.1f on %s before the first run. Wait until the"
                            + " machine is quiet.",
                    outcome.machine().load(),
                    ReportLabels.counted(outcome.machine().cores(), "core", "cores")));
        }
        outcome.machine().ramDiskWarning().ifPresent(warnings::add);
        java(outcome, warnings);
        if (outcome.runs() < ENOUGH_RUNS) {
            warnings.add(ReportLabels.counted(outcome.runs(), "run is", "runs are")
                    + " too few to estimate how much the results vary: use --runs 3 or more.");
        }
        spread(outcome, warnings);
        length(outcome, warnings);
        return warnings;
    }

    private static void java(ComparisonResult outcome, List<String> warnings) {
        if (outcome.done().stream().anyMatch(run -> run.found().assertions())) {
            warnings.add("assertions were on, which makes everything slower: start Java without -ea"
                    + " (KV_JAVA_OPTS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS).");
        }
        outcome.done().stream()
                .flatMap(run -> run.found().javaArguments().stream())
                .filter(argument -> argument.equals("-Xint") || argument.startsWith("-XX:TieredStopAtLevel"))
                .findFirst()
                .ifPresent(argument ->
                        warnings.add("the engines ran without Java's optimising compiler: start Java without "
                                + argument + " (KV_JAVA_OPTS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS)."));
    }

    private static void spread(ComparisonResult outcome, List<String> warnings) {
        double largest = 0;
        String worst = "";
        int others = -1;
        for (String metric : outcome.metrics()) {
            for (String name : outcome.names()) {
                double spread = outcome.rate(name, metric).spread().orElse(0);
                others += spread > LARGE_SPREAD ? 1 : 0;
                if (spread > largest) {
                    largest = spread;
                    worst = metric + " by " + name;
                }
            }
        }
        if (largest > LARGE_SPREAD) {
            warnings.add("the runs differ by ±" + ReportLabels.percent(largest) + " in " + worst
                    + (others == 0
                            ? ""
                            : ", and widely in " + ReportLabels.counted(others, "other result", "other results"))
                    + ". A quieter machine, more runs or more keys would help.");
        }
    }

    private static void length(ComparisonResult outcome, List<String> warnings) {
        List<String> brief = outcome.metrics().stream()
                .filter(metric -> !outcome.load().isTimeBound(ReportLabels.workload(metric)))
                .filter(metric -> outcome.names().stream()
                        .flatMap(name -> outcome.phases(name, metric).stream())
                        .anyMatch(phase -> phase.operations() / phase.perSecond() < SHORTEST_SECONDS))
                .toList();
        if (!brief.isEmpty()) {
            warnings.add(ReportLabels.list(brief)
                    + " took less than a twentieth of a second, too short to measure reliably: raise --num.");
        }
    }
}
