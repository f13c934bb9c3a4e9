package kvstore;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import kvstore.codec.ExpiringValue;
import kvstore.codec.Operations;
import kvstore.internal.WriteBatchInternal;

/**
 * Puts, deletes and range deletions that are applied atomically and in order, so the last operation on a key wins.
 *
 * <p>Keys and values are copied, so their arrays may be reused. A batch may be written several times. {@link #clear}
 * empties it, and keeps its memory for new operations.
 *
 * <p><b>Threads.</b> Not thread-safe. A batch is also in use during {@link KeyValueStore#write}.
 */
public final class WriteBatch {
    private static final Instant LATEST = Instant.ofEpochMilli(ExpiringValue.MAX_MILLIS);

    /** Engines read it through {@link WriteBatchInternal}. */
    private final Operations operations = new Operations();

    /**
     * Sets the value of a key.
     *
     * @throws IllegalArgumentException if the key, the value or the whole batch is too large (see {@link Limits}); the
     *     batch is unchanged
     */
    public WriteBatch put(byte[] key, byte[] value) {
        Limits.checkKey(key);
        Limits.checkValue(value);
        if (ExpiringValue.is(value, 0, value.length)) {
            return putExpiring(key, value, ExpiringValue.NEVER); // otherwise it would be misread as having a TTL
        }
        WriteBatchInternal.checkRoom(operations, (long) key.length + value.length);
        operations.put(key, value);
        return this;
    }

    /**
     * Like {@link #put(byte[], byte[])}, with a time to live (TTL) that starts when the batch is written.
     *
     * @param timeToLive at least a millisecond
     */
    public WriteBatch put(byte[] key, byte[] value, Duration timeToLive) {
        return putExpiring(key, value, -Limits.timeToLiveMillis(timeToLive));
    }

    /**
     * Sets a value that expires after the given instant, such as one returned by {@link Entry#expiry}. If the instant
     * has passed, the effect is that of {@link #delete}.
     */
    public WriteBatch put(byte[] key, byte[] value, Instant expiry) {
        long deadlineMillis = expiry.isAfter(LATEST)
                ? ExpiringValue.NEVER
                : expiry.isBefore(Instant.EPOCH) ? 0 : expiry.toEpochMilli();
        return putExpiring(key, value, deadlineMillis);
    }

    private WriteBatch putExpiring(byte[] key, byte[] value, long deadlineMillis) {
        Limits.checkKey(key);
        Limits.checkExpiringValue(value);
        WriteBatchInternal.checkRoom(operations, (long) key.length + value.length + ExpiringValue.HEADER_BYTES);
        operations.putExpiring(key, value, deadlineMillis);
        return this;
    }

    /** Deletes a key. Throws the same exceptions as {@link #put}. */
    public WriteBatch delete(byte[] key) {
        Limits.checkKey(key);
        WriteBatchInternal.checkRoom(operations, key.length);
        operations.delete(key);
        return this;
    }

    /**
     * Deletes all keys of a range, including those that this batch has put so far.
     *
     * <p>An embedded {@code leveled} store writes a single range tombstone. Other stores delete the keys one by one in a
     * {@linkplain StoreTransaction transaction}, so they reject a batch whose ranges have more than {@link
     * Limits#MAX_TRANSACTION_READS} keys or span sharded servers.
     *
     * @throws IllegalArgumentException if a bound is longer than a key and a zero byte, or the batch is too large
     */
    public WriteBatch deleteRange(KeyRange range) {
        byte[] from = range.start();
        byte[] to = Objects.requireNonNullElse(range.to(), new byte[0]);
        int boundBytes = Math.max(from.length, to.length);
        if (boundBytes > Limits.MAX_KEY_BYTES + 1) {
            throw new IllegalArgumentException("a bound of a deleted range has at most " + (Limits.MAX_KEY_BYTES + 1)
                    + " bytes: boundBytes=" + boundBytes);
        }
        if (!range.isEmpty()) {
            WriteBatchInternal.checkRoom(operations, (long) from.length + to.length);
            operations.deleteRange(from, to);
        }
        return this;
    }

    /** The number of operations. */
    public int size() {
        return operations.count();
    }

    /** Removes all operations. */
    public WriteBatch clear() {
        operations.clear();
        return this;
    }
}
