package kvstore.codec;

import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of writes in their log encoding. A batch is encoded once, by the thread that fills it; the log
 * copies the bytes, and the memtable reads them through an {@link OperationCursor}.
 *
 * <pre>
 * put           [1 u8][key_len varint][key][value_len varint][value]
 * delete        [2 u8][key_len varint][key]
 * delete range  [3 u8][from_len varint][from][to_len varint][to]
 * </pre>
 *
 * <p>A value that expires is an {@link ExpiringValue}. A range includes {@code from} and excludes {@code to}; an
 * empty {@code to} means no upper bound.
 *
 * <p>Kind 0 is not used, so that zeroed bytes never look like an operation.
 */
public final class Operations {
    /**
     * The kind of an operation. Branch on it with a switch that has no {@code default}, so that adding a kind fails the
     * build wherever it is not handled.
     */
    public enum Kind {
        PUT(1, true),
        DELETE(2, false),

        /** The key is the lower bound of the range, and the value is its upper bound. */
        DELETE_RANGE(3, true);

        private final byte code;
        private final boolean hasValue;

        Kind(int code, boolean hasValue) {
            this.code = (byte) code;
            this.hasValue = hasValue;
        }

        /** Returns whether a value follows the key in the encoding. */
        public boolean hasValue() {
            return hasValue;
        }

        /** Returns the exception for code that must never receive this kind. */
        public IllegalArgumentException unsupported() {
            return new IllegalArgumentException("this kind of operation is not supported here: kind=" + this);
        }

        /** Returns the kind that an operation's first byte encodes, or {@code null} if the byte is invalid. */
        static @Nullable Kind of(byte code) {
            if (code == PUT.code) {
                return PUT;
            }
            if (code == DELETE.code) {
                return DELETE;
            }
            return code == DELETE_RANGE.code ? DELETE_RANGE : null;
        }
    }

    /** An upper bound on the encoded size of an operation, excluding its key and value. */
    public static final int MAX_OVERHEAD_BYTES = 1 + 2 * Varint.MAX_BYTES;

    private static final int FIRST_CAPACITY = 256;
    private static final int MAX_KEPT_CAPACITY = 1 << 20;

    private byte[] bytes = new byte[FIRST_CAPACITY];
    private int byteSize;
    private int count;

    /** Whether any value is an {@link ExpiringValue}. */
    private boolean expiring;

    /** Whether any operation is a range deletion. */
    private boolean ranges;

    /** Offsets of the values whose TTL is relative to the time of the write. */
    private int[] timed = new int[0];

    private int timedCount;

    /** The time from which those TTLs are counted, if {@link #counted} is set. */
    private long countedFrom;

    private boolean counted;

    private OptionalLong assumedLag = OptionalLong.empty();
    private @Nullable Deadline commitDeadline;

    public void put(byte[] key, byte[] value) {
        add(Kind.PUT, key, value);
    }

    private void add(Kind kind, byte[] key, byte[] value) {
        ensureRoom(key.length + value.length + MAX_OVERHEAD_BYTES);
        int at = putKey(kind, key);
        at = Varint.put(bytes, at, value.length);
        System.arraycopy(value, 0, bytes, at, value.length);
        byteSize = at + value.length;
        count++;
    }

    /**
     * Adds a value that expires.
     *
     * @param deadlineMillis the deadline or, if negative, the negated TTL, which starts when the batch is written
     */
    public void putExpiring(byte[] key, byte[] value, long deadlineMillis) {
        int length = ExpiringValue.HEADER_BYTES + value.length;
        ensureRoom(key.length + length + MAX_OVERHEAD_BYTES);
        int at = Varint.put(bytes, putKey(Kind.PUT, key), length);
        ExpiringValue.putHeader(bytes, at, deadlineMillis);
        System.arraycopy(value, 0, bytes, at + ExpiringValue.HEADER_BYTES, value.length);
        byteSize = at + length;
        count++;
        noteExpiring(at, deadlineMillis);
    }

    /** Adds a value in the stored form found in another batch or a log, which may be an {@link ExpiringValue}. */
    public void putStored(byte[] key, byte[] stored) {
        put(key, stored);
        if (ExpiringValue.is(stored, 0, stored.length)) {
            noteExpiring(byteSize - stored.length, ExpiringValue.deadline(stored, 0));
        }
    }

    private void noteExpiring(int at, long deadlineMillis) {
        expiring = true;
        if (deadlineMillis < 0) {
            if (timedCount == timed.length) {
                timed = Arrays.copyOf(timed, Math.max(4, 2 * timedCount));
            }
            timed[timedCount++] = at;
        }
    }

    /** Returns whether any value has an expiry. */
    public boolean isExpiring() {
        return expiring;
    }

    /**
     * Converts each relative TTL to an absolute deadline. Because a batch may be written again, call {@link #countAnew}
     * after the write to undo this.
     *
     * @return {@code false} if there are no relative TTLs or they are already converted
     */
    public boolean countFrom(long nowMillis) {
        if (counted || timedCount == 0) {
            return false;
        }
        counted = true;
        countedFrom = nowMillis;
        turnDeadlines();
        return true;
    }

    /** Converts the deadlines set by {@link #countFrom} back to relative TTLs. */
    public void countAnew() {
        turnDeadlines();
        counted = false;
    }

    /**
     * Converts between TTLs and deadlines in place. A TTL is stored negated, so the same subtraction works in both
     * directions.
     */
    private void turnDeadlines() {
        for (int i = 0; i < timedCount; i++) {
            ExpiringValue.putDeadline(bytes, timed[i], countedFrom - ExpiringValue.deadline(bytes, timed[i]));
        }
    }

    /**
     * Records the {@linkplain kvstore.internal.ExpiryClock#clockLag lag} with which the writer computed its deadlines from
     * TTLs, so that a clock step before the write does not change those TTLs.
     */
    public void assumeLag(OptionalLong millis) {
        assumedLag = millis;
    }

    public OptionalLong assumedLag() {
        return assumedLag;
    }

    /** Sets the time at which a transaction stops waiting to commit these operations; {@code null} for never. */
    public void commitBy(@Nullable Deadline deadline) {
        commitDeadline = deadline;
    }

    public @Nullable Deadline commitDeadline() {
        return commitDeadline;
    }

    /** Adds to all absolute deadlines, and returns the argument for {@link #restore}. */
    public byte[] moveDeadlines(long millis) {
        byte[] before = bytes;
        if (millis != 0) {
            bytes = Arrays.copyOf(bytes, byteSize);
            for (OperationCursor each = new OperationCursor().reset(this); each.next(); ) {
                if (each.kind() == Kind.PUT && ExpiringValue.is(bytes, each.valueOffset(), each.valueLength())) {
                    long deadline = ExpiringValue.deadline(bytes, each.valueOffset());
                    if (deadline >= 0 && deadline != ExpiringValue.NEVER) {
                        ExpiringValue.putDeadline(bytes, each.valueOffset(), Math.max(0, deadline + millis));
                    }
                }
            }
        }
        return before;
    }

    /** Undoes {@link #moveDeadlines}. */
    public void restore(byte[] before) {
        bytes = before;
    }

    public void delete(byte[] key) {
        ensureRoom(key.length + MAX_OVERHEAD_BYTES);
        byteSize = putKey(Kind.DELETE, key);
        count++;
    }

    /**
     * Adds a range deletion.
     *
     * @param to the exclusive upper bound, or an empty array if there is none
     */
    public void deleteRange(byte[] from, byte[] to) {
        add(Kind.DELETE_RANGE, from, to);
        ranges = true;
    }

    /** Returns whether any operation is a range deletion. */
    public boolean hasRanges() {
        return ranges;
    }

    public int count() {
        return count;
    }

    public int byteSize() {
        return byteSize;
    }

    /**
     * Returns the backing array, whose first {@link #byteSize} bytes are the operations. Read-only, and valid until the
     * next modification.
     */
    public byte[] array() {
        return bytes;
    }

    /** Removes all operations, and releases the buffer if it is large. */
    public void clear() {
        if (bytes.length > MAX_KEPT_CAPACITY) {
            bytes = new byte[FIRST_CAPACITY];
        }
        byteSize = 0;
        count = 0;
        expiring = false;
        ranges = false;
        timedCount = 0;
        assumedLag = OptionalLong.empty();
        counted = false;
    }

    private int putKey(Kind kind, byte[] key) {
        int at = byteSize;
        bytes[at++] = kind.code;
        at = Varint.put(bytes, at, key.length);
        System.arraycopy(key, 0, bytes, at, key.length);
        return at + key.length;
    }

    private void ensureRoom(int more) {
        int needed = Math.addExact(byteSize, more);
        if (needed > bytes.length) {
            long withSlack = (long) needed + needed / 256; // a small operation after a huge one must not double it
            bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(withSlack, bytes.length * 2L)));
        }
    }
}
