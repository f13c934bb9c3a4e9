package kvstore.memtable;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import kvstore.KeyRange;
import kvstore.sorted.RangeTombstones;
import org.jspecify.annotations.Nullable;

/**
 * The range deletions of a memtable, as of each sequence number. All versions are retained, and count towards the size
 * of the memtable, so a flush bounds their number.
 *
 * <p><b>Threads.</b> Reads are lock-free. From the first range deletion on, one thread at a time must report the
 * operations, in sequence number order.
 */
final class MemtableRanges {
    /** The stamp of all tombstones in a set that is only a union of ranges, so that adjacent ranges are coalesced. */
    private static final long COVERED = 1;

    /** Up to this many puts split an empty range. A further put discards the range, so a bulk load adds no versions. */
    private static final int MAX_SPLITS = 1024;

    private static final int VERSION_BYTES = 200;

    private final NavigableMap<Long, Version> history = new ConcurrentSkipListMap<>();
    private volatile @Nullable Version latest;
    private int splits;

    /**
     * The range deletions up to a sequence number.
     *
     * @param bySequence the newest deletion of each key, stamped with its sequence number
     * @param union all deleted ranges; they hide everything in older memtables and tables
     * @param empty the deleted ranges without a later put, which a scan of this memtable can skip
     * @param deletions the number of range deletions
     * @param bytes the estimated heap usage of this version and all earlier ones
     */
    record Version(
            long sequence,
            RangeTombstones bySequence,
            RangeTombstones union,
            RangeTombstones empty,
            long deletions,
            long bytes) {}

    /** Returns the version that a read at the sequence number sees, or {@code null} if it sees no range deletion. */
    @Nullable
    Version at(long sequence) {
        Version newest = latest;
        if (newest == null || newest.sequence <= sequence) {
            return newest;
        }
        Map.Entry<Long, Version> older = history.floorEntry(sequence);
        return older == null ? null : older.getValue();
    }

    void delete(long sequence, KeyRange range) {
        RangeTombstones none = RangeTombstones.EMPTY;
        Version before = latest == null ? new Version(0, none, none, none, 0, 0) : latest;
        long nodeBytes = before.bySequence.updateBytes() + before.union.updateBytes() + before.empty.updateBytes();
        long boundBytes = 3 * (length(range.from()) + length(range.to())); // each of the three sets has a copy
        add(new Version(
                sequence,
                before.bySequence.with(range, sequence),
                before.union.with(range, COVERED),
                before.empty.with(range, COVERED),
                before.deletions + 1,
                before.bytes + VERSION_BYTES + nodeBytes + boundBytes));
    }

    /** Records a put, before it becomes visible. */
    void put(long sequence, byte[] key, int offset, int length) {
        Version before = latest;
        if (before != null && before.empty.stampAt(key, offset, length) == COVERED) {
            reoccupy(before, sequence, Arrays.copyOfRange(key, offset, offset + length));
        }
    }

    private void reoccupy(Version before, long sequence, byte[] key) {
        KeyRange occupied = splits++ < MAX_SPLITS
                ? KeyRange.only(key)
                : before.empty.fragmentAt(key, 0, key.length).range();
        add(new Version(
                sequence,
                before.bySequence,
                before.union,
                before.empty.with(occupied, RangeTombstones.UNCOVERED),
                before.deletions,
                before.bytes + VERSION_BYTES + before.empty.updateBytes() + 2L * key.length));
    }

    long deletions() {
        Version newest = latest;
        return newest == null ? 0 : newest.deletions;
    }

    long bytes() {
        Version newest = latest;
        return newest == null ? 0 : newest.bytes;
    }

    private void add(Version version) {
        history.put(version.sequence, version);
        latest = version;
    }

    private static long length(byte @Nullable [] bound) {
        return bound == null ? 0 : bound.length;
    }
}
