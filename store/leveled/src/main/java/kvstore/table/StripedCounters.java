package kvstore.table;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Approximate striped counters whose increment costs a plain addition. Each thread updates its own stripe, on separate
 * cache lines and without atomic instructions. An atomic instruction is slower than the addition and also waits for all
 * earlier memory accesses, which already dominate the time of a lookup.
 *
 * <p>Threads whose IDs differ by a multiple of {@value #STRIPES} share a stripe, so their concurrent updates may be
 * lost. Use these counters only for statistics, never for correctness.
 */
final class StripedCounters {
    private static final int STRIPES = 64;

    /** The stripe size in longs. Covers two cache lines, because CPUs prefetch lines in pairs. */
    private static final int SPACING = 16;

    private final AtomicLongArray counts = new AtomicLongArray((STRIPES + 1) * SPACING);

    /**
     * Adds to a counter.
     *
     * @param counter the counter index, 0 to 15
     * @return the previous value of the counter in this thread's stripe
     */
    long add(int counter, long amount) {
        int stripe = (int) (Thread.currentThread().threadId() & (STRIPES - 1));
        int place = (stripe + 1) * SPACING + counter;
        long before = counts.getPlain(place);
        counts.setOpaque(place, before + amount);
        return before;
    }

    /** Returns the sum of a counter over all stripes. */
    long sum(int counter) {
        long sum = 0;
        for (int stripe = 1; stripe <= STRIPES; stripe++) {
            sum += counts.getOpaque(stripe * SPACING + counter);
        }
        return sum;
    }
}
