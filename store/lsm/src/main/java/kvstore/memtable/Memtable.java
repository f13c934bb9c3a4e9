package kvstore.memtable;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.explain.Trace;
import kvstore.io.internal.BackgroundThreads;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.RangeMask;
import kvstore.sorted.RangeTombstones;
import kvstore.sorted.Tombstone;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory write buffer of an LSM store: a sorted map that keeps every version of a key under the sequence number
 * of the operation that wrote it. It only grows, until it is flushed to a table and discarded as a whole.
 *
 * <p><b>Reads</b> specify a sequence number and see the newest version of each key at or below it. Concurrent inserts
 * of later versions do not affect them.
 *
 * <p><b>Memory.</b> Keys and links are stored in one arena, values in another (see {@code Arena}). A put copies its
 * arguments and allocates only an occasional chunk; a get allocates the value that it returns. The overhead is about 34
 * bytes per entry. A new memtable holds 512 bytes.
 *
 * <p><b>Limits.</b> The capacity is at least almost 2 GiB for values, and larger for keys.
 *
 * <p><b>Threads.</b> Thread-safe. An operation is visible to all reads that start after it has returned. Cursors are
 * not thread-safe.
 *
 * @see kvstore.simple.lsm.MemTable the simple version, to read first
 */
public final class Memtable implements VersionSink {
    private static final int DEFAULT_SEED = 1990;
    private static final Executor LANE_THREADS = BackgroundThreads.named("kvstore-lane");

    private final IntArena words = new IntArena();
    private final ByteArena values = new ByteArena();
    private final MemtableRanges ranges = new MemtableRanges();
    private final SkipList list;
    private final ReadLane lane;
    private final MembershipFilter filter;
    private final AtomicInteger references = new AtomicInteger();

    public Memtable() {
        this(MembershipFilter.NONE);
    }

    /** Creates a memtable that consults a filter before each lookup. The filter must be empty and not shared. */
    public Memtable(MembershipFilter filter) {
        this(DEFAULT_SEED, filter, LANE_THREADS);
    }

    /** Creates a memtable whose random node heights derive from the given seed. */
    Memtable(long seed) {
        this(seed, MembershipFilter.NONE, LANE_THREADS);
    }

    Memtable(long seed, MembershipFilter filter, Executor laneThreads) {
        this.list = new SkipList(words, seed);
        this.lane = new ReadLane(list, values, task -> runRetained(task, laneThreads));
        this.filter = filter;
    }

    @Override
    public void put(
            long sequence, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        checkKey(keyLength);
        filter.add(key, keyOffset, keyLength);
        list.insert(sequence, key, keyOffset, keyLength, values.add(value, valueOffset, valueLength));
        ranges.put(sequence, key, keyOffset, keyLength);
    }

    @Override
    public void delete(long sequence, byte[] key, int keyOffset, int keyLength) {
        checkKey(keyLength);
        filter.add(key, keyOffset, keyLength);
        list.insert(sequence, key, keyOffset, keyLength, Versions.TOMBSTONE);
    }

    @Override
    public void deleteRange(long sequence, KeyRange range) {
        ranges.delete(sequence, range);
    }

    /**
     * Returns the newest version of a key at or below the sequence number.
     *
     * @return a copy of the value, {@link Tombstone#MARK} if that version is a deletion, or {@code null} if there is no
     *     such version
     */
    public byte @Nullable [] get(byte[] key, long sequence) {
        return get(key, sequence, null);
    }

    /** Like {@link #get(byte[], long)}, and records the steps in the trace, if there is one. */
    public byte @Nullable [] get(byte[] key, long sequence, @Nullable Trace trace) {
        if (trace == null && isEmpty()) {
            return null; // avoids a cache miss in the filter
        }
        MemtableRanges.Version deleted = ranges.at(sequence);
        if (deleted != null && isHidden(key, sequence, deleted)) { // the filter knows nothing about ranges
            MemtableSteps.deletedByRange(trace);
            return Tombstone.MARK;
        }
        if (!filter.mayContain(key)) {
            MemtableSteps.ruledOut(trace);
            return null;
        }
        ExpressLane express = lane.get();
        int node = list.find(key, express);
        byte[] answer = node == 0 ? null : newest(node, sequence);
        if (trace != null) {
            MemtableSteps.searched(trace, list, express, key, node, answer);
        }
        return answer;
    }

    /** Returns whether the last operation on the key up to the sequence number is a range deletion. */
    private boolean isHidden(byte[] key, long sequence, MemtableRanges.Version deleted) {
        long deletedAt = deleted.bySequence().stampAt(key, 0, key.length);
        if (deletedAt == RangeTombstones.UNCOVERED) {
            return false;
        }
        int node = list.find(key, lane.get());
        int version = node == 0 ? 0 : list.versions().newest(list.nodes().versions(node), sequence);
        return version == 0 || list.versions().sequence(version) < deletedAt;
    }

    private byte @Nullable [] newest(int node, long sequence) {
        int version = list.versions().newest(list.nodes().versions(node), sequence);
        if (version == 0) {
            return null;
        }
        int value = list.versions().value(version);
        return value == Versions.TOMBSTONE ? Tombstone.MARK : values.get(value);
    }

    /**
     * Returns an ascending cursor over a range, with the newest version of each key at or below the sequence number.
     * A key that a range deletion hides is either skipped or returned as a tombstone.
     */
    public EntryCursor ascending(KeyRange range, long sequence) {
        return scan(range, sequence, false);
    }

    /** Like {@link #ascending}, in descending order. Slower, because each step is a short search. */
    public EntryCursor descending(KeyRange range, long sequence) {
        return scan(range, sequence, true);
    }

    private EntryCursor scan(KeyRange range, long sequence, boolean descending) {
        MemtableRanges.Version deleted = ranges.at(sequence);
        return deleted == null
                ? open(range, sequence, descending)
                : RangeMask.of(deleted.empty())
                        .scan(
                                range,
                                descending,
                                part -> open(part, sequence, descending).hiding(deleted.bySequence()));
    }

    private MemtableCursor open(KeyRange range, long sequence, boolean descending) {
        return descending
                ? new DescendingCursor(list, lane, values, range, sequence)
                : new AscendingCursor(list, lane, values, range, sequence);
    }

    /** Returns the union of the ranges deleted up to the sequence number. They hide all entries of older sources. */
    public RangeTombstones deletedRanges(long sequence) {
        MemtableRanges.Version deleted = ranges.at(sequence);
        return deleted == null ? RangeTombstones.EMPTY : deleted.union();
    }

    /** Adds a reference. A memtable that is never retained is simply garbage collected. */
    public void retain() {
        references.incrementAndGet();
    }

    /**
     * Removes a reference. The last one passes the memory on to later memtables, so all reads must have finished. Only
     * the sizes and counts remain available.
     */
    public void release() {
        if (references.decrementAndGet() == 0) {
            words.recycle();
            values.recycle();
        }
    }

    /** Runs a task that a read has started, and that may outlive both that read and the flush. */
    private void runRetained(Runnable task, Executor threads) {
        if (references.get() == 0) { // never retained, so never recycled
            threads.execute(task);
            return;
        }
        retain(); // if the task cannot start, the garbage collector frees the memory instead
        threads.execute(() -> {
            try {
                task.run();
            } finally {
                release();
            }
        });
    }

    /** Returns the heap usage of the memtable, which grows in whole chunks. */
    public long memoryBytes() {
        return words.memoryBytes()
                + values.memoryBytes()
                + list.laneBytes()
                + lane.memoryBytes()
                + ranges.bytes()
                + filter.memoryBytes();
    }

    /**
     * Returns the used part of {@link #memoryBytes}. It grows with every operation, so it determines when a memtable is
     * full.
     */
    public long usedBytes() {
        return words.usedBytes() + values.usedBytes() + ranges.bytes();
    }

    public boolean isEmpty() {
        return list.isEmpty() && ranges.deletions() == 0;
    }

    /** Returns the number of operations inserted, including those in progress. */
    public long versions() {
        return list.inserts() + ranges.deletions();
    }

    SkipList list() {
        return list;
    }

    MemtableRanges ranges() {
        return ranges;
    }

    ByteArena values() {
        return values;
    }

    /** Checks the skip list's invariants; see {@link SkipListCheck}. There must be no concurrent writes. */
    void verify() {
        new SkipListCheck(list).run();
    }

    static void checkKey(int keyLength) {
        if (keyLength < 1 || keyLength > Limits.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key has 1 to " + Limits.MAX_KEY_BYTES + " bytes: keyBytes=" + keyLength);
        }
    }
}
