package kvstore.cluster.ratis;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Predicts from the last pause between entries whether another entry will follow soon. If not, a sender that waited for
 * one would only delay the watches on its follower.
 *
 * <p>Not thread-safe.
 */
final class WritePace {
    private final long soonNanos;
    private final LongSupplier nanoTime;
    private long idleSinceNanos;
    private boolean isIdle;
    private boolean isSparse;

    WritePace(Duration soon, LongSupplier nanoTime) {
        this.soonNanos = soon.toNanos();
        this.nanoTime = nanoTime;
    }

    /** Records whether there are entries to send. Call before and after each wait. */
    void observe(boolean hasEntries) {
        if (hasEntries) {
            isSparse = isIdle && nanoTime.getAsLong() - idleSinceNanos > soonNanos;
        } else if (!isIdle) {
            idleSinceNanos = nanoTime.getAsLong();
        }
        isIdle = !hasEntries;
    }

    /** Returns whether the latest entries followed a long pause. */
    boolean isSparse() {
        return isSparse;
    }
}
