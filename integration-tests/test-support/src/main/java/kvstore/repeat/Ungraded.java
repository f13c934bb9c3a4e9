package kvstore.repeat;

import static org.junit.jupiter.api.Assumptions.assumingThat;

import org.junit.jupiter.api.function.Executable;

/**
 * Assertions that apply to the product but not to a student's solution of an exercise, which may word its messages
 * differently and choose other tuning constants.
 */
public final class Ungraded {
    /** The system property that is {@code true} while tests run on a student's code. */
    public static final String GRADING = "kvstore.learn.grading";

    private Ungraded() {}

    /** Runs the assertions, unless a student's code is being tested. */
    public static void check(Executable assertions) {
        assumingThat(!Boolean.getBoolean(GRADING), assertions);
    }
}
