package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import kvstore.bench.workload.Workload;
import kvstore.course.compare.findings.Threshold;

/** Warnings about conditions that make a comparison's results unreliable. */
final class ReliabilityWarnings {
    private static final double BUSY = 0.25;
    private static final double SHORTEST_SECONDS = 0.002;
    private static final int FAR_LONGER = 4;

    private ReliabilityWarnings() {}

    /** Returns one line per warning, each with a suggested action. */
    static List<String> of(ComparisonResult outcome) {
        List<String> warnings = new ArrayList<>();
        if (outcome.otherLoad() > BUSY) {
            warnings.add("other programs used " + ReportLabels.percent(outcome.otherLoad())
                    + " of the processors, which distorts the times. Wait until the machine is quiet.");
        }
        outcome.machine().ramDiskWarning().ifPresent(warnings::add);
        java(outcome, warnings);
        runs(outcome, warnings);
        length(outcome, warnings);
        tables(outcome, warnings);
        return warnings;
    }

    private static void runs(ComparisonResult outcome, List<String> warnings) {
        List<String> few = outcome.names().stream()
                .filter(name -> outcome.runsOf(name).size() < Threshold.TIMED_ROUNDS)
                .toList();
        if (!few.isEmpty()) {
            warnings.add("a time needs " + Threshold.TIMED_ROUNDS + " runs to be a finding, and "
                    + (few.equals(outcome.names()) ? "there were" : ReportLabels.list(few) + " had") + " fewer"
                    + (outcome.complete() ? ": raise --runs." : "."));
        }
    }

    private static void java(ComparisonResult outcome, List<String> warnings) {
        if (outcome.done().stream().anyMatch(run -> run.found().assertions())) {
            warnings.add("assertions were on, which makes everything slower: start Java without -ea"
                    + " (KV_JAVA_OPTS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS).");
        }
        if (outcome.javaOptions().equals(JavaOptions.FOR_SHORT_RUNS)
                && JavaOptions.areShortRuns(outcome.load(), outcome.contenders())) {
            return;
        }
        outcome.done().stream()
                .flatMap(run -> run.found().javaArguments().stream())
                .filter(argument -> argument.equals("-Xint") || argument.startsWith("-XX:TieredStopAtLevel"))
                .findFirst()
                .ifPresent(argument ->
                        warnings.add("the engines ran without Java's optimising compiler: start Java without "
                                + argument + " (KV_JAVA_OPTS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS)."));
    }

    private static void tables(ComparisonResult outcome, List<String> warnings) {
        List<String> inMemory = outcome.names().stream()
                .filter(name -> outcome.entrant(name).week() > 1)
                .filter(name -> Metric.Count.SEARCHED
                        .rounds(outcome, name, outcome.largest())
                        .contains(0.0))
                .toList();
        if (!inMemory.isEmpty()) {
            warnings.add("all keys fit into the memtable of " + ReportLabels.list(inMemory)
                    + ", so the reads show nothing about tables: use more keys, or lower --memtable-size.");
        }
    }

    private static void length(ComparisonResult outcome, List<String> warnings) {
        List<String> brief = outcome.metrics().stream()
                .filter(metric -> !ReportLabels.workload(metric).isReadOnly())
                .filter(metric ->
                        !metric.equals(Workload.FILLSYNC.id())) // its few writes are as short as the disk allows
                .filter(metric -> isTooShort(outcome, metric))
                .toList();
        if (!brief.isEmpty()) {
            warnings.add(
                    ReportLabels.list(brief) + " took less than 2 ms, too short to measure reliably: raise --num.");
        }
    }

    /**
     * The noise of one short time cannot reverse its comparison with a far longer one. Week 1's steps have such a pair,
     * and more keys would only prolong the wait for the other's fsyncs.
     */
    private static boolean isTooShort(ComparisonResult outcome, String metric) {
        List<Double> seconds = outcome.names().stream()
                .flatMap(name -> outcome.phases(name, metric).stream()
                        .map(phase -> phase.operations() / phase.perSecond())
                        .min(Double::compare)
                        .stream())
                .sorted()
                .toList();
        return !seconds.isEmpty()
                && seconds.getFirst() < SHORTEST_SECONDS
                && (seconds.size() == 1
                        || seconds.get(1) < Math.max(SHORTEST_SECONDS, FAR_LONGER * seconds.getFirst()));
    }
}
