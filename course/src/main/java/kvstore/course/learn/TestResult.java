package kvstore.course.learn;

import java.util.List;

/**
 * The result of a test.
 *
 * @param test class and method, such as {@code kvstore.wal.LogFormatTest#theBytesOfARecordAreThoseOfThePage}
 * @param outcome the combined outcome of all its invocations
 * @param text the failure message; empty if there is none
 * @param output the end of what a failed test printed
 * @param budgets the measurements that the test published, one line each
 */
public record TestResult(String test, Outcome outcome, String text, String output, List<String> budgets) {
    public TestResult {
        budgets = List.copyOf(budgets);
    }

    public TestResult(String test, Outcome outcome, String text) {
        this(test, outcome, text, "", List.of());
    }

    /** The outcome of a test. A skipped test counts as neither passed nor failed. */
    public enum Outcome {
        GREEN,
        RED,
        TIMED_OUT,
        SKIPPED
    }

    /** Whether the test failed or timed out. */
    public boolean isRed() {
        return outcome == Outcome.RED || outcome == Outcome.TIMED_OUT;
    }

    /** Whether the test did not run to its end, so that the code may be correct. */
    boolean isInconclusive() {
        return outcome == Outcome.TIMED_OUT || outcome == Outcome.SKIPPED;
    }

    /** Whether the test was stopped because all its threads were waiting, which a busy machine cannot cause. */
    boolean isDeadlock() {
        return outcome == Outcome.TIMED_OUT && text.startsWith("blocked: no thread has made progress");
    }

    public boolean isGreen() {
        return outcome == Outcome.GREEN;
    }
}
