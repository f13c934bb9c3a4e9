package kvstore.repeat;

import java.util.Locale;
import org.junit.jupiter.api.TestReporter;

/**
 * An upper limit on a count that does not depend on the machine, for an exercise in which a student makes a program
 * faster.
 *
 * @param unit what is counted, such as "fsyncs per write"
 * @param tuned the tuned store's result for the same workload; one of its tests calls {@link #checkTuned}
 * @param tunedName names that store in the report
 */
public record Budget(String unit, double limit, double tuned, String tunedName) {
    /** The key of the JUnit report entry that {@code kv learn check} prints. */
    public static final String REPORT_KEY = "budget";

    public Budget(String unit, double limit, double tuned) {
        this(unit, limit, tuned, "tuned store");
    }

    /** Reports the student's result beside the limit and the tuned store's, and fails if it exceeds the limit. */
    public void check(TestReporter reporter, double measured) {
        reporter.publishEntry(
                REPORT_KEY,
                unit + ": yours " + text(measured) + ", budget " + text(limit) + ", " + tunedName + " " + text(tuned));
        if (!(measured <= limit)) { // also rejects NaN, the result of a workload that did nothing
            throw new AssertionError(text(measured) + " " + unit + " exceed the budget of " + text(limit));
        }
    }

    /** Fails unless the tuned store's result is the one that {@link #check} reports, within a relative tolerance. */
    public void checkTuned(double measured, double tolerance) {
        if (!(Math.abs(measured - tuned) <= tolerance * tuned)) {
            throw new AssertionError(
                    "the tuned store needs " + text(measured) + " " + unit + ", but the budget reports " + text(tuned));
        }
    }

    private static String text(double count) {
        return String.format(Locale.ROOT, "%.2f", count);
    }
}
