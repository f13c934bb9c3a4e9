package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import kvstore.bench.report.Estimate;

/** A comparison of two contenders in one workload. The ratio is that of the two printed rates. */
record SpeedComparison(ComparisonResult outcome, String figure, String base, String other) {
    static final String LEGEND =
            "A cause is named only if its measured time accounts for most of the gap. The cost of an"
                    + " observed difference was not measured.";

    private static final double SAME = 1.05;

    /** Returns the comparisons of each contender with its baselines, for every workload. */
    static List<SpeedComparison> of(ComparisonResult outcome) {
        List<SpeedComparison> comparisons = new ArrayList<>();
        List<Baselines.Pair> pairs =
                Baselines.of(outcome.names().stream().map(outcome::entrant).toList());
        for (String figure : outcome.metrics()) {
            pairs.forEach(pair -> comparisons.add(new SpeedComparison(
                    outcome, figure, pair.baseline().name(), pair.contender().name())));
        }
        return comparisons;
    }

    /** Returns a sentence such as {@code lsm writes 1.7× slower than map}, with any cause. */
    String sentence() {
        Estimate own = Estimate.of(outcome.rate(other, figure));
        Estimate baseline = Estimate.of(outcome.rate(base, figure));
        boolean faster = baseline.isBelow(own);
        Estimate fast = faster ? own : baseline;
        Estimate slow = faster ? baseline : own;
        if (!slow.isBelow(fast)
                || fast.value().doubleValue() <= SAME * slow.value().doubleValue()) {
            return other + " and " + base + " cannot be told apart.";
        }
        return other + " " + ReportLabels.verb(figure) + " " + fast.times(slow).orElse("much")
                + (faster ? " faster than " : " slower than ") + base
                + (own.error().isEmpty() || baseline.error().isEmpty() ? " in one run" : "") + reason(faster) + ".";
    }

    private String reason(boolean faster) {
        SlowdownAnalysis analysis = new SlowdownAnalysis(
                outcome, figure, outcome.entrant(faster ? base : other), outcome.entrant(faster ? other : base));
        List<String> observed = analysis.observations();
        return analysis.cause().map(cause -> ": " + cause).orElse("")
                + (observed.isEmpty() ? "" : ". Observed: " + String.join("; ", observed));
    }
}
