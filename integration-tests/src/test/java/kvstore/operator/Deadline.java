package kvstore.operator;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kvstore.waiting.Overload;

/** The time limit of a command or a polling loop. Not thread-safe. */
final class Deadline {
    private static final int COMMAND_MILLIS = 120_000;
    private static final int POLL_MILLIS = 100;

    private final long millis;
    private final BooleanSupplier isRenewed;
    private long startedNanos = System.nanoTime();

    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private Deadline(long millis, BooleanSupplier isRenewed) {
        this.millis = millis;
        this.isRenewed = isRenewed;
    }

    static Deadline after(long millis) {
        return new Deadline(millis, () -> false);
    }

    /** Returns the limit for an operation that must complete. It is renewed a few times on an overloaded machine. */
    static Deadline ofCommand() {
        return renewable(COMMAND_MILLIS);
    }

    /** Returns a limit that is renewed a few times on an overloaded machine. */
    static Deadline renewable(long millis) {
        return new Deadline(millis, new Overload()::allowsRetry);
    }

    long remainingMillis() {
        return millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
    }

    boolean hasPassed() {
        if (remainingMillis() > 0) {
            return false;
        }
        if (!isRenewed.getAsBoolean()) {
            return true;
        }
        startedNanos = System.nanoTime();
        return false;
    }

    /** Pauses between two polls, and returns whether time is left. */
    boolean pause() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        return !hasPassed();
    }

    /** Polls a condition, and returns whether it came to hold in time. */
    boolean await(Condition condition) throws IOException, InterruptedException {
        while (!condition.holds()) {
            if (!pause()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return millis / 1_000 + " s";
    }
}
