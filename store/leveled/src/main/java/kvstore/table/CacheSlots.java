package kvstore.table;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The references through which readers find entries of the {@link BlockCache}: a table's partitions or pages, or a
 * partition's blocks. An entry is stored in its slot first and then added to the cache, and eviction clears the slot.
 * The slots therefore never retain an entry that the cache does not account for.
 *
 * <p>Extends the array instead of wrapping it, which saves each lookup a memory access. Thread-safe.
 */
final class CacheSlots<T> extends AtomicReferenceArray<T> {
    private static final long serialVersionUID = 1L;

    private final long id;
    private final boolean holdsIndex;

    /** Set by the thread that evicts or closes the owner. */
    private volatile boolean closed;

    /** Counted until {@link #haveMissed} is true. Approximate, because updates are not synchronized. */
    private int misses;

    private CacheSlots(int length, long id, boolean holdsIndex) {
        super(length);
        this.id = id;
        this.holdsIndex = holdsIndex;
    }

    /** @param id identifies slot 0, also when these slots replace evicted ones; the other slots count on from it */
    static CacheSlots<byte[]> forBlocks(int length, long id) {
        return new CacheSlots<>(length, id, false);
    }

    /** Like {@link #forBlocks}, for the partitions of an index or the pages of a filter. */
    static <T> CacheSlots<T> forIndex(int length, long id) {
        return new CacheSlots<>(length, id, true);
    }

    boolean holdsIndex() {
        return holdsIndex;
    }

    long id(int slot) {
        return id + slot;
    }

    /** Empties a slot if it holds this entry, and returns whether it did. */
    @SuppressWarnings("ReferenceEquality") // an equal entry may have replaced this one
    boolean clear(int slot, Object entry) {
        T held = get(slot);
        return held == entry && compareAndSet(slot, held, null);
    }

    /** Counts a miss, and returns whether there have been this many for each slot. */
    boolean haveMissed(int times) {
        if (misses / times < length()) {
            misses++;
            return false;
        }
        return true;
    }

    /** Makes the cache reject further entries for these slots. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }
}
