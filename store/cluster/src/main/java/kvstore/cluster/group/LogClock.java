package kvstore.cluster.group;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The leader's source of logical time: the time in the log plus the time that this process has been running since. Time
 * during which the process was paused or the machine suspended is not counted, so it expires no keys.
 *
 * <p>Must be polled several times a second, because a longer gap is treated as a pause. Thread-safe.
 */
final class LogClock {
    /** Maximum time counted between two polls. */
    private static final long MAX_MILLIS = 1_000;

    private final LongSupplier nanoTime;
    private long term = -1;
    private long millis;
    private long countedNanos;

    /** @param nanoTime such as {@link System#nanoTime} */
    LogClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Stops counting. The next {@link #advanceFrom} continues from the time in the log, as in a new term. */
    synchronized void stop() {
        term = -1;
    }

    /** @param inLog the time recorded in the log; in a new term, the only value that all members agree on */
    synchronized long advanceFrom(long inLog, long currentTerm) {
        long now = nanoTime.getAsLong();
        if (currentTerm != term) {
            term = currentTerm;
            millis = inLog;
            countedNanos = now;
            return millis;
        }
        long passed = TimeUnit.NANOSECONDS.toMillis(now - countedNanos);
        millis = Math.max(millis + Math.min(passed, MAX_MILLIS), inLog);
        countedNanos += TimeUnit.MILLISECONDS.toNanos(passed);
        return millis;
    }
}
