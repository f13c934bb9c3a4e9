package kvstore.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.StoreOptions;

/**
 * A memory budget shared by the memtables of several stores, like the write buffer manager of RocksDB.
 *
 * <p>A store may use as much memory as remains free (Choudhury, Hahne: Dynamic Queue Length Thresholds for
 * Shared-Memory Packet Switches, 1998). A single store thus gets half of the budget, so if its disk hangs, the other
 * half remains for the other stores. When free memory is low, the store with the largest memtable is requested to flush
 * it, even if that store is idle.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free.
 */
public final class MemtableBudget {
    /** The active memtable and two frozen memtables. */
    public static final int MEMTABLES_PER_STORE = 3;

    /** One sixteenth of the budget is guaranteed, in equal shares, to all stores, even if the rest is in use. */
    private static final int GUARANTEED_PART = 16;

    /**
     * Divisor for the headroom: a quarter of the budget is reserved for memtables that overshoot their limit, since
     * they grow by doubling and by whole commit groups.
     */
    private static final int KEPT_BACK = 4;

    private final long bytes;
    private final AtomicLong held = new AtomicLong();
    private final Collection<Share> shares = new ConcurrentLinkedQueue<>();

    MemtableBudget(long bytes) {
        this.bytes = bytes - bytes / KEPT_BACK;
    }

    /** One store's share of the budget. */
    public final class Share {
        private final Runnable flush;
        private long holds;
        private volatile long active;

        private Share(Runnable flush) {
            this.flush = flush;
        }

        /**
         * Reports the store's current memory usage. Calls must not overlap.
         *
         * @param activeBytes the size of the memtable that could be flushed
         * @param allBytes the total size of the store's memtables
         */
        public void set(long activeBytes, long allBytes) {
            active = activeBytes;
            long before = holds;
            holds = allBytes;
            if (held.addAndGet(allBytes - before) > bytes - bytes / 4 && allBytes > before) {
                flushLargest();
            }
        }

        /** Returns all of the store's memory to the budget. */
        public void close() {
            shares.remove(this);
            set(0, 0);
        }
    }

    /**
     * Registers a store.
     *
     * @param flush schedules a flush of the store's memtable without waiting; may be called from any thread
     */
    public Share join(Runnable flush) {
        Share share = new Share(flush);
        shares.add(share);
        return share;
    }

    /** Returns the current size limit of a memtable. */
    public long memtableBytes() {
        long guaranteed = bytes / GUARANTEED_PART / Math.max(1, shares.size());
        return Math.max(Math.max(guaranteed, StoreOptions.MIN_MEMTABLE_BYTES), freeBytes() / MEMTABLES_PER_STORE);
    }

    /** Returns the unused part of the budget, in bytes. */
    public long freeBytes() {
        return Math.max(0, bytes - held.get());
    }

    /** Returns the total memory usage of all stores, in bytes. */
    public long heldBytes() {
        return held.get();
    }

    private void flushLargest() {
        shares.stream().max(Comparator.comparingLong(share -> share.active)).ifPresent(share -> {
            share.active = 0; // count it as empty until it reports again, so the next flush picks another store
            share.flush.run();
        });
    }
}
