package kvstore;

import static kvstore.internal.MemtableBudget.MEMTABLES_PER_STORE;

/** Derives the default memtable and block cache sizes from the heap. The cache shrinks first. */
final class DefaultSizes {
    private static final long MEMTABLE_BYTES = 64L << 20;
    private static final long CACHE_BYTES = 256L << 20;

    private DefaultSizes() {}

    static long memtableBytes(long heapBytes) {
        return Math.min(MEMTABLE_BYTES, Long.highestOneBit(budget(heapBytes) / (MEMTABLES_PER_STORE + 1)));
    }

    static long cacheBytes(long heapBytes) {
        long rest = budget(heapBytes) - MEMTABLES_PER_STORE * memtableBytes(heapBytes);
        return Math.min(CACHE_BYTES, Long.highestOneBit(rest));
    }

    /** Two thirds of the heap, which is the size of the old generation in the serial and parallel collectors. */
    private static long budget(long heapBytes) {
        return heapBytes / 3 * 2;
    }
}
