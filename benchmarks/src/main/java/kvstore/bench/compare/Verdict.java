package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kvstore.bench.report.Sample;

/**
 * A comparison of two contenders in one workload. The throughput ratio is computed per run, since the two
 * ran close together in time. The sentence gives the median ratio and the range of the ratios, which is often skewed.
 */
record Verdict(ComparisonResult outcome, String figure, String base, String other) {
    static final String LEGEND =
            "A cause is named only if its measured time accounts for most of the gap. The cost of an"
                    + " observed difference was not measured.";

    private static final double SAME = 0.05;

    /** Returns the verdicts that compare each contender with its baselines, for every workload. */
    static List<Verdict> of(ComparisonResult outcome) {
        List<Verdict> verdicts = new ArrayList<>();
        List<Baselines.Pair> pairs =
                Baselines.of(outcome.names().stream().map(outcome::entrant).toList());
        for (String figure : outcome.metrics()) {
            pairs.forEach(pair -> verdicts.add(new Verdict(
                    outcome, figure, pair.baseline().name(), pair.contender().name())));
        }
        return verdicts;
    }

    /** Returns the throughput ratio of {@code fast} to {@code slow} in each run. */
    private Sample ratio(String fast, String slow) {
        return outcome.paired(figure, fast, slow, (faster, slower) -> faster.perSecond() / slower.perSecond());
    }

    /** Returns a sentence such as {@code lsm writes 1.70 × slower than map (1.60 to 1.80)}, with any cause. */
    String sentence() {
        Sample asFast = ratio(other, base);
        if (asFast.median().isEmpty()) {
            return other + " and " + base + " were never measured in the same run.";
        }
        boolean faster = asFast.median().getAsDouble() >= 1;
        Sample times = faster ? asFast : ratio(base, other);
        double median = times.median().orElse(1);
        boolean once = times.size() < 2; // a single run is weak evidence and has no spread
        String range = once ? "" : String.format(Locale.ROOT, " (%.2f to %.2f)", times.min(), times.max());
        String inOneRun = once ? " in one run" : "";
        if (!once && times.min() <= 1) {
            return String.format(
                    Locale.ROOT,
                    "%s and %s cannot be told apart: the ratio ranges from %.2f to %.2f.",
                    other,
                    base,
                    asFast.min(),
                    asFast.max());
        }
        if (median - 1 <= SAME) {
            return String.format(
                    Locale.ROOT,
                    "%s %s as fast as %s%s: the difference, %.2f ×%s, is too small to count.",
                    other,
                    ReportLabels.verb(figure),
                    base,
                    inOneRun,
                    median,
                    range);
        }
        return String.format(
                Locale.ROOT,
                "%s %s %.2f × %s than %s%s%s.",
                other,
                ReportLabels.verb(figure),
                median,
                faster ? "faster" : "slower",
                base,
                inOneRun + range,
                reason(faster));
    }

    private String reason(boolean faster) {
        SlowdownAnalysis analysis = new SlowdownAnalysis(
                outcome, figure, outcome.entrant(faster ? base : other), outcome.entrant(faster ? other : base));
        List<String> observed = analysis.observations();
        return analysis.cause().map(cause -> ": " + cause).orElse("")
                + (observed.isEmpty() ? "" : ". Observed: " + String.join("; ", observed));
    }
}
