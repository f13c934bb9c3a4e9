package kvstore.lsm;

import java.lang.ref.Cleaner;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import kvstore.base.HeapGauge;
import kvstore.base.LeakDetector;
import kvstore.memtable.Memtable;

/**
 * Holds the current {@link ReadView}. Acquiring it costs one volatile read and one reference count increment. Updates
 * are serialized; they come from the commit leader, which freezes memtables, and the flusher, which adds tables.
 *
 * <p>Only readers refer to a replaced view. If it becomes unreachable while it is still retained, its readers were not
 * closed, and it is released. Watching replaced views instead of cursors adds no cost to a read.
 */
final class CurrentView {
    /** Replaced views that readers still retain. */
    private final Set<ViewReferences> retired = ConcurrentHashMap.newKeySet();

    private final LeakDetector leaks;

    private volatile ReadView view;
    private volatile Runnable unpinned = () -> {};
    private boolean closed;

    /** Serializes the updates of {@link HeapGauge#RETAINED}. A reader must not wait for a {@link #replace}. */
    private final Object reporting = new Object();

    private long reportedBytes;

    CurrentView(ReadView first, LeakDetector leaks) {
        this.leaks = leaks;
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
        retired.add(old.references());
        view = change.apply(old);
        retire(old);
        reportPinned();
    }

    /** Drops the reference that a view had while it was current. No new cursor or snapshot can use it now. */
    private void retire(ReadView old) {
        ViewReferences references = old.references();
        Cleaner.Cleanable watch = references.count() > 1 ? leaks.watch(old, references::releaseAll) : () -> {};
        references.whenReleased(() -> {
            watch.clean();
            forget(references);
        });
        old.release();
    }

    /** Sets the listener that runs when the last reader of a replaced view releases it. */
    void whenUnpinned(Runnable listener) {
        unpinned = listener;
    }

    private void forget(ViewReferences released) {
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

    /** Returns the number of open snapshots and cursors, and of the reads in progress. */
    int readers() {
        ViewReferences current = view.references();
        return retired.stream()
                        .filter(old -> old != current)
                        .mapToInt(ViewReferences::count)
                        .sum()
                + Math.max(0, current.count() - 1);
    }

    /** Releases the current view. Readers that have retained it can finish. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            ReadView last = view;
            ReadView copy = last.withTables(last.tables()); // the closed store must not keep the last view reachable
            copy.references().releaseAll();
            view = copy;
            retire(last);
        }
    }

    private synchronized void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
    }
}
