package kvstore.codec;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The end of a transaction's timeout, which its {@link Operations} carry to the store.
 *
 * @param startNanos the {@link System#nanoTime} at which the timeout started
 */
public record Deadline(Duration timeout, long startNanos) {
    /** Starts a timeout now. */
    public static Deadline after(Duration timeout) {
        return new Deadline(timeout, System.nanoTime());
    }

    /** Returns the time left, which is not positive once the deadline has passed. */
    public long remainingNanos() {
        return TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - startNanos);
    }

    /**
     * Parks until a condition holds, or returns {@code false} at the deadline. The thread that changes the condition must
     * unpark this one. Ignores interrupts, and preserves the interrupt status.
     */
    public boolean parkUntil(BooleanSupplier condition) {
        boolean interrupted = false;
        while (!condition.getAsBoolean() && remainingNanos() > 0) {
            LockSupport.parkNanos(this, remainingNanos());
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return condition.getAsBoolean();
    }
}
