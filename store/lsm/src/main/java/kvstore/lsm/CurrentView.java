package kvstore.lsm;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import kvstore.base.HeapGauge;
import kvstore.memtable.Memtable;

/**
 * Holds the current {@link ReadView}. Acquiring it costs one volatile read and one reference count increment. Updates
 * are serialized; they come from the commit leader, which freezes memtables, and the flusher, which adds tables.
 */
final class CurrentView {
    /** Replaced views that readers still retain. */
    private final Set<ReadView> retired = ConcurrentHashMap.newKeySet();

    private volatile ReadView view;
    private volatile Runnable unpinned = () -> {};
    private boolean closed;

    /** Serializes the updates of {@link HeapGauge#RETAINED}. A reader must not wait for a {@link #replace}. */
    private final Object reporting = new Object();

    private long reportedBytes;

    CurrentView(ReadView first) {
        this.view = first;
    }

    /**
     * Retains and returns the current view, which the caller must {@link ReadView#release}. Throws {@link
     * IllegalStateException} after {@link #close}.
     */
    ReadView acquire() {
        while (true) {
            ReadView current = view;
            if (current.tryRetain()) {
                return current;
            }
            // Either the view was just replaced and a retry finds the new one, or the store was closed.
            checkOpen();
        }
    }

    /** Returns the current view without retaining it. The caller must not read its entries. */
    ReadView peek() {
        return view;
    }

    synchronized void replace(UnaryOperator<ReadView> change) {
        checkOpen();
        ReadView old = view;
        retired.add(old);
        old.whenReleased(() -> forget(old));
        view = change.apply(old);
        old.release();
        reportPinned();
    }

    /** Sets the listener that runs when the last reader of a replaced view releases it. */
    void whenUnpinned(Runnable listener) {
        unpinned = listener;
    }

    private void forget(ReadView released) {
        retired.remove(released);
        if (!Thread.holdsLock(this)) { // otherwise no reader had retained the view
            reportPinned();
            unpinned.run();
        }
    }

    private void reportPinned() {
        synchronized (reporting) {
            long bytes = pinnedBytes();
            HeapGauge.RETAINED.add(bytes - reportedBytes);
            reportedBytes = bytes;
        }
    }

    /** Returns the heap usage of flushed memtables that snapshots and cursors keep alive. */
    long pinnedBytes() {
        if (retired.isEmpty()) {
            return 0;
        }
        Set<Memtable> pinned = Collections.newSetFromMap(new IdentityHashMap<>());
        retired.forEach(old -> pinned.addAll(old.memtables()));
        view.memtables().forEach(pinned::remove);
        return pinned.stream().mapToLong(Memtable::memoryBytes).sum();
    }

    /** Releases the current view. Readers that have retained it can finish. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            view.release();
        }
    }

    private synchronized void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
    }
}
