package kvstore.clock;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Upper bounds on the time at which reads evaluate TTLs. A commit that depends on an entry with a TTL holds the time at
 * that entry's deadline until its writes are visible. Reads do not wait for the commit, and their time never decreases.
 *
 * <p><b>Threads.</b> Any. A reader reads the clock and then the limit; {@link #hold} lowers the limit and then reads
 * the clock. A reader that misses a new hold therefore has no later time than the hold.
 */
final class ExpiryHolds {
    private final StoreClock clock;

    /** The number of holds at each time. Guarded by this. */
    private final NavigableMap<Long, Integer> holds = new TreeMap<>();

    /** A read at or before this time needs no lock. */
    private volatile long limit = Long.MAX_VALUE;

    ExpiryHolds(StoreClock clock) {
        this.clock = clock;
    }

    /** Returns the time for a read. */
    long readTime() {
        long now = clock.now();
        if (now <= limit) {
            return now;
        }
        clock.promise(now - 1); // a writer goes by the clock, and reads an expired key only to make that durable
        synchronized (this) {
            return Math.min(now, limit);
        }
    }

    /** Holds the time of reads at a deadline, or at its current value if that is later. Run the result once. */
    synchronized Runnable hold(long deadlineMillis) {
        long before = limit;
        limit = Long.MIN_VALUE;
        try {
            long held = Math.max(deadlineMillis, Math.min(clock.now(), before));
            holds.merge(held, 1, Integer::sum);
            return () -> release(held);
        } finally {
            updateLimit();
        }
    }

    private synchronized void release(long held) {
        holds.computeIfPresent(held, (_, count) -> count == 1 ? null : count - 1);
        updateLimit();
    }

    private void updateLimit() {
        limit = holds.isEmpty() ? Long.MAX_VALUE : holds.firstKey();
    }
}
