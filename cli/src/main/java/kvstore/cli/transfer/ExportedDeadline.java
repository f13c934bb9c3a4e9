package kvstore.cli.transfer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.clock.ClockReset;

/**
 * Converts deadlines from a store's clock, which may be ahead or on another machine, to this machine's. Otherwise,
 * an import would skip live keys or revive expired ones.
 */
public final class ExportedDeadline {
    private ExportedDeadline() {}

    /**
     * Returns the deadline of a cursor's entry. It is exact unless the clocks clearly differ.
     *
     * @param start a time before the cursor was opened
     */
    public static Optional<Instant> of(Cursor cursor, Instant start) {
        return cursor.expiry()
                .map(deadline -> convert(deadline, cursor.timeToLive().orElseThrow(), start, Instant.now()));
    }

    /** The store measured the remaining TTL at some time between {@code start} and {@code now}. */
    static Instant convert(Instant deadline, Duration left, Instant start, Instant now) {
        Instant storeTime = deadline.minus(left);
        if (storeTime.isBefore(start.minus(ClockReset.TOLERANCE))) {
            return start.plus(left);
        }
        return storeTime.isAfter(now.plus(ClockReset.TOLERANCE)) ? now.plus(left) : deadline;
    }
}
