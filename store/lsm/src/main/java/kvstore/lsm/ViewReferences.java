package kvstore.lsm;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.memtable.Memtable;
import org.jspecify.annotations.Nullable;

/**
 * The reference count of a {@link ReadView}, and the memtables and tables that it retains. It does not refer to the
 * view, so it can release them after the view has become unreachable.
 */
final class ViewReferences {
    private final List<Memtable> memtables;
    private final TableSet tables;

    /** One per reader, plus one while the view is current. Once the count is 0, the view cannot be retained again. */
    private final AtomicInteger count = new AtomicInteger(1);

    /** Set while a reference is held, so {@link #count} publishes it. */
    private @Nullable Runnable released;

    ViewReferences(List<Memtable> memtables, TableSet tables) {
        this.memtables = memtables;
        this.tables = tables;
        tables.retain();
        memtables.forEach(Memtable::retain);
    }

    boolean tryRetain() {
        for (int before = count.get(); before > 0; before = count.get()) {
            if (count.compareAndSet(before, before + 1)) {
                return true;
            }
        }
        return false;
    }

    void release() {
        if (count.decrementAndGet() == 0) {
            free();
        }
    }

    /** Drops all references, and returns their number. Call it only when no reader can use the view. */
    int releaseAll() {
        int dropped = count.getAndSet(0);
        if (dropped > 0) {
            free();
        }
        return dropped;
    }

    private void free() {
        tables.release();
        memtables.forEach(Memtable::release);
        if (released != null) {
            released.run();
        }
    }

    /** Sets an action for the last {@link #release}. The caller must hold a reference. */
    void whenReleased(Runnable action) {
        released = action;
    }

    int count() {
        return count.get();
    }

    List<Memtable> memtables() {
        return memtables;
    }
}
