package kvstore.codec;

import java.time.Instant;
import java.util.Optional;

/**
 * The encoding of a value with a TTL: a header with a marker and a deadline, then the value. Logs, memtables and tables
 * treat it like any other value. Only the code that returns values to the application checks for the marker.
 *
 * <pre>
 * [mark: 16 bytes][deadline i64][value]
 * deadline: epoch milliseconds; the entry is visible up to and including this instant
 * </pre>
 *
 * <p>The marker is a random constant, so no value starts with it by chance. A value that deliberately starts with it is
 * escaped by a header with the deadline {@link #NEVER}.
 *
 * <p>In a batch that has not been written yet, a negative deadline represents a TTL: see {@link Operations#countFrom}.
 */
public final class ExpiringValue {
    /** The length of the marker. */
    public static final int MARK_BYTES = 16;

    /** The length of the header: marker and deadline. */
    public static final int HEADER_BYTES = MARK_BYTES + Long.BYTES;

    /** The deadline of an entry that never expires. */
    public static final long NEVER = Long.MAX_VALUE;

    /** In a batch that a client sends to a server: the entry keeps the deadline that it has there. Never stored. */
    public static final long KEEP = NEVER - 1;

    /** The maximum TTL: effectively forever, yet small enough that a deadline does not overflow. */
    public static final long MAX_MILLIS = 1L << 61;

    private static final long MARK = 0x27EBDE29CBB131ACL;
    private static final long REST_OF_MARK = 0xAA84B8A097554140L;

    private ExpiringValue() {}

    /** Whether a stored value has a deadline. */
    public static boolean is(byte[] bytes, int offset, int length) {
        return length >= HEADER_BYTES
                && LittleEndian.getLong(bytes, offset) == MARK
                && LittleEndian.getLong(bytes, offset + Long.BYTES) == REST_OF_MARK;
    }

    /** Returns the deadline of a stored value, which must have a header. */
    public static long deadline(byte[] bytes, int offset) {
        return LittleEndian.getLong(bytes, offset + MARK_BYTES);
    }

    /** Formats the deadline for display. */
    public static String deadlineText(byte[] bytes, int offset) {
        long deadline = deadline(bytes, offset);
        return deadline == NEVER ? "forever" : Instant.ofEpochMilli(deadline).toString();
    }

    /**
     * Encodes a value with its deadline. A value that never expires is returned unchanged, unless it could be mistaken
     * for one with a header.
     */
    public static byte[] stored(byte[] value, Optional<Instant> expiry) {
        if (expiry.isEmpty() && !is(value, 0, value.length)) {
            return value;
        }
        byte[] stored = new byte[HEADER_BYTES + value.length];
        putHeader(stored, 0, expiry.map(Instant::toEpochMilli).orElse(NEVER));
        System.arraycopy(value, 0, stored, HEADER_BYTES, value.length);
        return stored;
    }

    static void putHeader(byte[] bytes, int offset, long deadlineMillis) {
        LittleEndian.putLong(bytes, offset, MARK);
        LittleEndian.putLong(bytes, offset + Long.BYTES, REST_OF_MARK);
        putDeadline(bytes, offset, deadlineMillis);
    }

    static void putDeadline(byte[] bytes, int offset, long deadlineMillis) {
        LittleEndian.putLong(bytes, offset + MARK_BYTES, deadlineMillis);
    }
}
