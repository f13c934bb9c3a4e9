package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kvstore.bench.report.Sample;

/**
 * A one-sentence comparison of two contenders in one workload. The throughput ratio is computed per run, since the two
 * ran close together in time. The sentence gives the median ratio ± half the range of the ratios.
 */
record Verdict(ComparisonResult outcome, String figure, String base, String other) {
    private static final double SAME = 0.05;

    /** Returns the verdicts that compare each contender with the first, for every workload. */
    static List<Verdict> of(ComparisonResult outcome) {
        List<Verdict> verdicts = new ArrayList<>();
        List<String> names = outcome.names();
        for (String figure : outcome.figures()) {
            for (String other : names.subList(Math.min(1, names.size()), names.size())) {
                verdicts.add(new Verdict(outcome, figure, names.get(0), other));
            }
        }
        return verdicts;
    }

    /** Returns the throughput ratio of {@code fast} to {@code slow} in each run. */
    static Sample ratio(ComparisonResult outcome, String figure, String fast, String slow) {
        List<Double> ratios = new ArrayList<>();
        for (ComparisonResult.Run run : outcome.runsOf(fast)) {
            Optional<WorkloadResult> fastPhase = run.phase(figure);
            Optional<WorkloadResult> slowPhase = outcome.runsOf(slow).stream()
                    .filter(candidate -> candidate.run() == run.run())
                    .findFirst()
                    .flatMap(candidate -> candidate.phase(figure));
            if (fastPhase.isPresent()
                    && slowPhase.isPresent()
                    && slowPhase.get().perSecond() > 0) {
                ratios.add(fastPhase.get().perSecond() / slowPhase.get().perSecond());
            }
        }
        return Sample.of(ratios, Double::doubleValue);
    }

    /** Returns a sentence such as {@code lsm wrote 1.7 ± 0.1 × slower than map, because …}. */
    String sentence() {
        Sample asFast = ratio(outcome, figure, other, base);
        if (asFast.median().isEmpty()) {
            return other + " and " + base + " were never measured in the same run.";
        }
        boolean faster = asFast.median().getAsDouble() >= 1;
        Sample times = faster ? asFast : ratio(outcome, figure, base, other);
        double median = times.median().orElse(1);
        boolean once = times.size() < 2; // a single run is weak evidence and has no spread
        String deviation = once ? "" : String.format(Locale.ROOT, " ± %.2f", times.halfRange());
        String inOneRun = once ? " in one run" : "";
        if (!once && median - 1 <= times.halfRange()) {
            return String.format(
                    Locale.ROOT,
                    "%s and %s %s at speeds that cannot be told apart: the ratio, %.2f%s ×, is within the spread.",
                    other,
                    base,
                    ReportLabels.verb(figure),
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
        String fastName = faster ? other : base;
        String slowName = faster ? base : other;
        List<String> reasons = SlowdownAnalysis.of(
                slowName, outcome.typical(slowName, figure), fastName, outcome.typical(fastName, figure));
        return reasons.isEmpty()
                ? "; their statistics do not explain why"
                : ", because " + String.join(", and ", reasons); // each reason is a full clause, hence the comma
    }
}
