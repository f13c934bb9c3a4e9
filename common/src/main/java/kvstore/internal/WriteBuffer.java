package kvstore.internal;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.Operations;
import org.jspecify.annotations.Nullable;

/**
 * The uncommitted writes of a transaction: a batch for the commit, and a sorted index for reading them back. The index
 * keeps overwritten versions, because a cursor must not see writes made after it was opened.
 */
final class WriteBuffer {
    /** A put, or a delete if it has no value. */
    static final class Write {
        static final Write DELETED = new Write(new byte[0], null, null, false, 0, null);

        final byte[] key;
        final byte @Nullable [] value;
        final @Nullable Duration timeToLive;

        /** Whether the entry expires when the snapshot's entry does. */
        final boolean keepsTtl;

        private final int sequence;
        private final @Nullable Write older;

        private Write(
                byte[] key,
                byte @Nullable [] value,
                @Nullable Duration timeToLive,
                boolean keepsTtl,
                int sequence,
                @Nullable Write older) {
            this.key = key;
            this.value = value;
            this.timeToLive = timeToLive;
            this.keepsTtl = keepsTtl;
            this.sequence = sequence;
            this.older = older;
        }
    }

    private final WriteBatch batch = new WriteBatch();
    private final NavigableMap<byte[], Write> newest = new TreeMap<>(Arrays::compareUnsigned);
    private final KeyRangeSet deletedRanges = new KeyRangeSet();

    void put(byte[] key, byte[] value) {
        batch.put(key, value);
        index(key.clone(), value.clone(), null);
    }

    void put(byte[] key, byte[] value, Duration timeToLive) {
        batch.put(key, value, timeToLive);
        index(key.clone(), value.clone(), Duration.ofMillis(Limits.timeToLiveMillis(timeToLive)));
    }

    /** @param deadlineMillis that of the snapshot's entry, or {@link ExpiringValue#KEEP} */
    void putKeepingTtl(byte[] key, byte[] value, long deadlineMillis) {
        Limits.checkExpiringValue(value);
        Operations operations = WriteBatchInternal.operations(batch);
        WriteBatchInternal.checkRoom(operations, (long) key.length + value.length + ExpiringValue.HEADER_BYTES);
        operations.putExpiring(key, value, deadlineMillis);
        newest.compute(key.clone(), (copy, older) -> new Write(copy, value.clone(), null, true, sequence(), older));
    }

    void delete(byte[] key) {
        batch.delete(key);
        index(key.clone(), null, null);
    }

    void deleteRange(KeyRange range) {
        batch.deleteRange(range);
        deletedRanges.add(range);
        for (Write write = next(range, false, null, sequence());
                write != null;
                write = next(range, false, write.key, sequence())) {
            if (write.value != null) {
                index(write.key, null, null);
            }
        }
    }

    private void index(byte[] key, byte @Nullable [] value, @Nullable Duration timeToLive) {
        newest.compute(key, (same, older) -> new Write(key, value, timeToLive, false, sequence(), older));
    }

    WriteBatch batch() {
        return batch;
    }

    /** Returns the sequence number of the last write. */
    int sequence() {
        return batch.size();
    }

    /** Returns the last write of a key, or {@code null} if the key must be read from the snapshot. */
    @Nullable
    Write get(byte[] key) {
        Write write = newest.get(key);
        return write == null && deletedRanges.contains(key) ? Write.DELETED : write;
    }

    /** Returns whether a key of the range is put or deleted. */
    boolean changes(KeyRange range) {
        return next(range, false, null, sequence()) != null || deletedRanges.overlaps(range);
    }

    /** Returns the parts of a range that no range deletion covers, in ascending order. */
    List<KeyRange> undeletedParts(KeyRange range) {
        return deletedRanges.gapsIn(range);
    }

    /**
     * Returns the next write of a scan as of a sequence number, or {@code null} at the end of the range.
     *
     * @param previous the key of the previous result, or {@code null} at the start
     */
    @Nullable
    Write next(KeyRange range, boolean descending, byte @Nullable [] previous, int sequence) {
        Map.Entry<byte[], Write> entry = previous == null ? first(range, descending) : after(previous, descending);
        for (; entry != null && range.contains(entry.getKey()); entry = after(entry.getKey(), descending)) {
            for (Write write = entry.getValue(); write != null; write = write.older) {
                if (write.sequence <= sequence) {
                    return write;
                }
            }
        }
        return null;
    }

    private Map.@Nullable Entry<byte[], Write> first(KeyRange range, boolean descending) {
        if (!descending) {
            return newest.ceilingEntry(KeyRanges.start(range));
        }
        byte[] to = range.to();
        return to == null ? newest.lastEntry() : newest.lowerEntry(to);
    }

    private Map.@Nullable Entry<byte[], Write> after(byte[] key, boolean descending) {
        return descending ? newest.lowerEntry(key) : newest.higherEntry(key);
    }
}
