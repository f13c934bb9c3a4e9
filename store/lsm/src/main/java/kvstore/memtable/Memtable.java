package kvstore.memtable;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.explain.Trace;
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
 * <p><b>Memory.</b> Keys and versions are stored in one arena, values in another (see {@code Arena}). A put copies its
 * arguments, and allocates only an occasional chunk or page of the index; a get allocates the value that it returns. The
 * overhead is about 38 bytes per entry.
 *
 * <p><b>Limits.</b> The capacity is at least almost 2 GiB for values, and larger for keys.
 *
 * <p><b>Threads.</b> One thread at a time writes, and any number read. An operation is visible to all reads that start
 * after it has returned. Cursors are not thread-safe.
 *
 * @see kvstore.simple.lsm.MemTable the simple version, to read first
 */
public final class Memtable {
    private final IntArena words = new IntArena();
    private final ByteArena values = new ByteArena();
    private final MemtableRanges ranges = new MemtableRanges();
    private final Entries entries = new Entries(words);
    private final KeyTree tree = new KeyTree(entries);
    private final MembershipFilter filter;
    private final AtomicInteger references = new AtomicInteger();

    // Only the writer changes this count, so it needs no atomic increment.
    private final AtomicLong inserts = new AtomicLong();

    public Memtable() {
        this(MembershipFilter.NONE);
    }

    /** Creates a memtable that consults a filter before each lookup. The filter must be empty and not shared. */
    public Memtable(MembershipFilter filter) {
        this.filter = filter;
    }

    /**
     * Adds a version. The sequence numbers of a key may arrive in any order, but must be unique.
     *
     * @throws IllegalArgumentException if the key is empty or longer than {@link Limits#MAX_KEY_BYTES}
     * @throws IllegalStateException if the memtable's capacity is exhausted, in which case it is unchanged
     */
    public void put(
            long sequence, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        checkKey(keyLength);
        insert(sequence, key, keyOffset, keyLength, values.add(value, valueOffset, valueLength));
        ranges.put(sequence, key, keyOffset, keyLength);
    }

    /** Like {@link #put}, but adds a tombstone. */
    public void delete(long sequence, byte[] key, int keyOffset, int keyLength) {
        checkKey(keyLength);
        insert(sequence, key, keyOffset, keyLength, Versions.TOMBSTONE);
    }

    private void insert(long sequence, byte[] key, int keyOffset, int keyLength, int value) {
        filter.add(key, keyOffset, keyLength);
        tree.insert(sequence, key, keyOffset, keyLength, value);
        inserts.setRelease(inserts.getPlain() + 1);
    }

    /** Adds a range tombstone. From the first one on, all operations must be added in sequence number order. */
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
        int entry = tree.find(key);
        byte[] answer = entry == Entries.NONE ? null : newest(entry, sequence);
        if (trace != null) {
            MemtableSteps.searched(trace, isEmpty() ? 0 : tree.height(), entry, answer);
        }
        return answer;
    }

    /** Returns whether the last operation on the key up to the sequence number is a range deletion. */
    private boolean isHidden(byte[] key, long sequence, MemtableRanges.Version deleted) {
        long deletedAt = deleted.bySequence().stampAt(key, 0, key.length);
        if (deletedAt == RangeTombstones.UNCOVERED) {
            return false;
        }
        int entry = tree.find(key);
        int version = entry == Entries.NONE ? 0 : entries.newest(entry, sequence);
        return version == 0 || entries.versions().sequence(version) < deletedAt;
    }

    private byte @Nullable [] newest(int entry, long sequence) {
        int version = entries.newest(entry, sequence);
        if (version == 0) {
            return null;
        }
        int value = entries.versions().value(version);
        return value == Versions.TOMBSTONE ? Tombstone.MARK : values.get(value);
    }

    /**
     * Returns an ascending cursor over a range, with the newest version of each key at or below the sequence number.
     * A key that a range deletion hides is either skipped or returned as a tombstone.
     */
    public EntryCursor ascending(KeyRange range, long sequence) {
        return scan(range, sequence, false);
    }

    /** Like {@link #ascending}, in descending order. */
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
        return new MemtableCursor(tree, entries, values, range, descending, sequence);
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

    /** Returns the heap usage of the memtable, which grows in whole chunks. */
    public long memoryBytes() {
        return words.memoryBytes() + values.memoryBytes() + tree.grownBytes() + ranges.bytes() + filter.memoryBytes();
    }

    /**
     * Returns the used part of {@link #memoryBytes}. It grows with every operation, so it determines when a memtable is
     * full.
     */
    public long usedBytes() {
        return words.usedBytes() + values.usedBytes() + tree.grownBytes() + ranges.bytes();
    }

    public boolean isEmpty() {
        return versions() == 0;
    }

    /** Returns the number of operations inserted. */
    public long versions() {
        return inserts.get() + ranges.deletions();
    }

    KeyTree tree() {
        return tree;
    }

    Entries entries() {
        return entries;
    }

    private static void checkKey(int keyLength) {
        if (keyLength < 1 || keyLength > Limits.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key has 1 to " + Limits.MAX_KEY_BYTES + " bytes: keyBytes=" + keyLength);
        }
    }
}
