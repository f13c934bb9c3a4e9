package kvstore.net;

import java.util.concurrent.TimeUnit;

/**
 * A timestamp for time-based guarantees: lease validity, read staleness, and the expiry of a client's deduplication
 * state.
 *
 * <p>Elapsed time is the larger of two measurements. {@link System#nanoTime} stops while the machine is suspended. The
 * wall clock does not, but it can be set back. If it is set forward, a guarantee expires early, which is safe.
 *
 * @param nanos {@link System#nanoTime}
 * @param wallMillis {@link System#currentTimeMillis}
 */
public record Moment(long nanos, long wallMillis) {
    public static Moment now() {
        return new Moment(System.nanoTime(), System.currentTimeMillis());
    }

    public Moment plusMillis(long millis) {
        return new Moment(nanos + TimeUnit.MILLISECONDS.toNanos(millis), wallMillis + millis);
    }

    /** Returns the time elapsed since this moment. */
    public long ageNanos() {
        return nanosUntil(now());
    }

    public long nanosUntil(Moment later) {
        return Math.max(later.nanos - nanos, TimeUnit.MILLISECONDS.toNanos(later.wallMillis - wallMillis));
    }
}
