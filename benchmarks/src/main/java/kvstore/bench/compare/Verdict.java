package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kvstore.bench.report.Sample;

/**
 * A comparison of two contenders in one workload. The throughput ratio is computed per run, since the two
 * ran close together in time. The sentence gives the median ratio ± half the range of the ratios.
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

    /** Returns a sentence such as {@code lsm writes 1.70 ± 0.10 × slower than map}, with any cause or observations. */
    String sentence() {
        Sample asFast = ratio(other, base);
        if (asFast.median().isEmpty()) {
            return other + " and " + base + " were never measured in the same run.";
        }
        boolean faster = asFast.median().getAsDouble() >= 1;
        Sample times = faster ? asFast : ratio(base, other);
        double median = times.median().orElse(1);
        boolean once = times.size() < 2; // a single run is weak evidence and has no spread
        String deviation = once ? "" : String.format(Locale.ROOT, " ± %.2f", times.halfRange());
        String inOneRun = once ? " in one run" : "";
        if (!once && median - 1 <= times.halfRange()) {
            return String.format(
                    Locale.ROOT,
                    "%s and %s cannot be told apart: the ratio, %.2f%s ×, is within the spread.",
                    other,
                    base,
                    median,
                    deviation);
        }
        if (median - 1 <= SAME) {
            return String.format(
                    Locale.ROOT,
                    "%s %s as fast as %s%s: the difference, %.2f%s ×, is too small to count.",
                    other,
                    ReportLabels.verb(figure),
                    base,
                    inOneRun,
                    median,
                    deviation);
        }
        return String.format(
                Locale.ROOT,
                "%s %s %.2f%s × %s than %s%s%s.",
                other,
                ReportLabels.verb(figure),
                median,
                deviation,
                faster ? "faster" : "slower",
                base,
                inOneRun,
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
