package kvstore.course.compare.findings;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import kvstore.bench.report.Estimate;

/**
 * What a contender gains or pays in one outcome, against its baseline.
 *
 * @param evidence the contender's value and the baseline's, such as {@code 3.1 vs 18 µs (5.8×)}
 */
public record Finding(Kind kind, String topic, String evidence) {
    public static final Comparator<Finding> GAINS_FIRST = Comparator.comparing(Finding::kind);

    public enum Kind {
        /** No clear difference in an outcome that should have had one. */
        NONE,
        /** A large difference in such an outcome, which too few runs confirm. */
        UNDECIDED,
        GAIN,
        COST;

        @Override
        public String toString() {
            return this == NONE ? "no clear change" : name().toLowerCase(Locale.ROOT);
        }
    }

    /** Formats two values and their ratio, which is that of the printed numbers. */
    public static String evidence(Estimate own, Estimate baseline, String unit) {
        Optional<String> ratio =
                own.value().compareTo(baseline.value()) < 0 ? baseline.times(own) : own.times(baseline);
        return values(own, baseline, unit)
                + ratio.map(times -> " (" + times + ")").orElse("");
    }

    public static String values(Estimate own, Estimate baseline, String unit) {
        return (own.digits() + " vs " + baseline.digits() + " " + unit).strip();
    }

    /** Returns the line for a terminal. */
    public String line() {
        return kind == Kind.NONE || kind == Kind.UNDECIDED
                ? " " + kind + " in " + topic + ": " + evidence
                : String.format(Locale.ROOT, " %s %-20s %s", kind, topic, evidence);
    }
}
