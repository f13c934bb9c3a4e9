package kvstore.clock;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import kvstore.Entry;
import kvstore.codec.ExpiringValue;
import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * The time at which a read evaluates TTLs. Decodes stored values for the application: hides expired values and strips
 * the headers of the rest.
 *
 * <p><b>Threads.</b> Immutable; any thread.
 */
public final class ReadTime {
    /** Returned by {@link #headerBytes} for an expired value. */
    public static final int EXPIRED = -1;

    /** The read time of a store without TTLs. */
    public static final ReadTime NOTHING_EXPIRES = new ReadTime(null, 0);

    private final @Nullable StoreClock clock;
    private final long millis;

    ReadTime(@Nullable StoreClock clock, long millis) {
        this.clock = clock;
        this.millis = millis;
    }

    /** Whether an entry may have expired. */
    public boolean mayHide() {
        return clock != null;
    }

    /** Returns whether two read times of one store hide the same entries. */
    public boolean isSameAs(ReadTime other) {
        return mayHide() == other.mayHide() && millis == other.millis;
    }

    /** Returns whether a deadline has passed. Only an estimate: the clock is not prevented from going back. */
    public boolean isAfter(long deadline) {
        return clock != null && deadline < millis;
    }

    /** Returns the length of a stored value's header, 0 if it has none, or {@link #EXPIRED}. */
    public int headerBytes(byte[] bytes, int offset, int length) {
        if (clock == null || !ExpiringValue.is(bytes, offset, length)) {
            return 0;
        }
        long deadline = ExpiringValue.deadline(bytes, offset);
        if (deadline >= millis) {
            return ExpiringValue.HEADER_BYTES;
        }
        clock.promise(deadline);
        return EXPIRED;
    }

    /**
     * Returns the value without its header, or {@code null} if it is absent or has expired.
     *
     * @param trace notified if the value has expired
     */
    public byte @Nullable [] value(byte @Nullable [] stored, @Nullable Trace trace) {
        int header = stored == null ? 0 : headerBytes(stored, 0, stored.length);
        if (stored == null || header == 0) {
            return stored;
        }
        if (header != EXPIRED) {
            return Arrays.copyOfRange(stored, header, stored.length);
        }
        if (trace != null) {
            trace.note(Action.CLOCK).as(Outcome.EXPIRED, "its time to live has passed");
        }
        return null;
    }

    /** Returns the value with its TTL, or {@code null} if it is absent or has expired. */
    public @Nullable Entry entry(byte @Nullable [] stored) {
        byte[] value = value(stored, null);
        if (stored == null || value == null) {
            return null;
        }
        int header = stored.length - value.length;
        Optional<Duration> left = timeToLive(stored, 0, header); // reads the clock, which updates the lag
        return new Entry(value, expiry(stored, 0, header), left);
    }

    /**
     * Returns the last instant at which an entry is visible; empty if it never expires.
     *
     * @param headerBytes the result of {@link #headerBytes}
     */
    public Optional<Instant> expiry(byte[] bytes, int offset, int headerBytes) {
        long deadline = deadline(bytes, offset, headerBytes);
        return deadline == ExpiringValue.NEVER
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(deadline + (clock == null ? 0 : clock.lagMillis())));
    }

    private static long deadline(byte[] bytes, int offset, int headerBytes) {
        return headerBytes == 0 ? ExpiringValue.NEVER : ExpiringValue.deadline(bytes, offset);
    }

    /**
     * Returns the remaining TTL from the current time. It is at least a millisecond, even if the entry has expired
     * since this read time.
     */
    public Optional<Duration> timeToLive(byte[] bytes, int offset, int headerBytes) {
        long now = clock == null ? 0 : clock.now();
        long deadline = deadline(bytes, offset, headerBytes);
        return deadline == ExpiringValue.NEVER
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.max(1, deadline - now)));
    }
}
