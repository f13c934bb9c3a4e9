package kvstore.lsm;

import java.util.function.LongSupplier;
import kvstore.StoreOptions;
import kvstore.internal.MemtableBudget;
import kvstore.internal.ResourcePool;
import org.jspecify.annotations.Nullable;

/**
 * The size limit of the active memtable. If stores share a {@link MemtableBudget}, the limit depends on the free
 * memory, and this class reports the store's usage to the budget.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MemtableLimit {
    /** Usage is reported each time the memtable grows by this much, which keeps the overhead negligible. */
    private static final long STEP_BYTES = 16 << 10;

    private final long maxBytes;
    private final @Nullable MemtableBudget budget;
    private final MemtableBudget.@Nullable Share share;
    private final LongSupplier pinnedBytes;
    private volatile long nextAt;
    private long lastPinnedBytes;
    private boolean closed;

    /**
     * @param flush schedules a flush of the active memtable when other stores need its memory
     * @param pinnedBytes the size of the flushed memtables that readers retain
     */
    MemtableLimit(StoreOptions options, Runnable flush, LongSupplier pinnedBytes) {
        this.pinnedBytes = pinnedBytes;
        this.maxBytes = options.memtableBytes();
        this.budget = ResourcePool.of(options).map(ResourcePool::memtables).orElse(null);
        this.share = budget == null ? null : budget.join(flush);
    }

    /** Returns the size at which a memtable is full. */
    long limitBytes() {
        return budget == null ? maxBytes : Math.min(maxBytes, budget.memtableBytes());
    }

    /** Called after a commit group has been added to the active memtable. */
    void grown(ReadView current) {
        if (share != null && current.active().usedBytes() >= nextAt) {
            report(current);
        }
    }

    /** Reports the memory usage of the view. Called when a view has been replaced or released. */
    synchronized void changed(ReadView current) {
        if (share != null) {
            lastPinnedBytes = pinnedBytes.getAsLong(); // visits every retained view, so writes reuse the result
            report(current);
        }
    }

    private synchronized void report(ReadView current) {
        if (share != null && !closed) {
            nextAt = current.active().usedBytes() + STEP_BYTES;
            long active = current.active().memoryBytes();
            share.set(current.frozen().isEmpty() ? active : 0, active + current.frozenBytes() + lastPinnedBytes);
        }
    }

    /** Returns the store's share to the budget, although open snapshots and cursors may still retain memtables. */
    synchronized void close() {
        closed = true;
        if (share != null) {
            share.close();
        }
    }
}
