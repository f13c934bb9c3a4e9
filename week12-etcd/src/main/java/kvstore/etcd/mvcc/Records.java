package kvstore.etcd.mvcc;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * A read-your-writes view of the store: its records, overlaid with the changes that have not been written yet. Changes
 * since a savepoint can be rolled back, so that a command that fails late leaves nothing behind.
 *
 * <p>Not thread-safe.
 */
final class Records {
    /** Marks a deletion in the overlay. Compared by identity. */
    private static final byte[] DELETED = new byte[0];

    /** The approximate heap size of an entry of the overlay, apart from its key and value. */
    private static final int ENTRY_BYTES = 80;

    private final Reader store;
    private final Budget budget;
    private final NavigableMap<byte[], byte[]> overlay = new TreeMap<>(Arrays::compareUnsigned);
    private List<Undo> undoLog = new ArrayList<>();
    private long writtenBytes;

    private static final class Undo {
        private final byte[] key;
        private final byte @Nullable [] replaced;

        Undo(byte[] key, byte @Nullable [] replaced) {
            this.key = key;
            this.replaced = replaced;
        }
    }

    /** Receives the records of a scan. It must not change any. */
    @FunctionalInterface
    interface Visitor {
        /** Returns whether the scan should continue. */
        boolean visit(byte[] key, byte[] value) throws IOException;
    }

    Records(Reader store, Budget budget) {
        this.store = store;
        this.budget = budget;
    }

    Budget budget() {
        return budget;
    }

    /** Returns a view of the store without the overlay and the budget. */
    Records unmetered() {
        return new Records(store, Budget.UNLIMITED);
    }

    byte @Nullable [] get(byte[] key) throws IOException {
        byte[] pending = overlay.get(key);
        byte[] value = pending == null ? store.get(key) : pending == DELETED ? null : pending;
        budget.read(value == null ? 0 : value.length);
        return value;
    }

    /** Visits the records from {@code from}, inclusive, to {@code to}, exclusive, in order. */
    void scan(byte[] from, byte[] to, Visitor visitor) throws IOException {
        Iterator<Map.Entry<byte[], byte[]>> changes =
                overlay.subMap(from, to).entrySet().iterator();
        Map.Entry<byte[], byte[]> change = changes.hasNext() ? changes.next() : null;
        try (Cursor cursor = store.scan(KeyRange.of(from, to))) {
            byte[] stored = cursor.next() ? cursor.key() : null;
            boolean more = true;
            while (more && (stored != null || change != null)) {
                int order = change == null ? -1 : stored == null ? 1 : Arrays.compareUnsigned(stored, change.getKey());
                if (order < 0) {
                    more = visit(Objects.requireNonNull(stored), cursor.value(), visitor);
                } else {
                    Map.Entry<byte[], byte[]> pending = Objects.requireNonNull(change);
                    more = pending.getValue() == DELETED || visit(pending.getKey(), pending.getValue(), visitor);
                    change = changes.hasNext() ? changes.next() : null;
                }
                if (more && order <= 0) {
                    stored = cursor.next() ? cursor.key() : null;
                }
            }
        }
    }

    private boolean visit(byte[] key, byte[] value, Visitor visitor) throws IOException {
        budget.read(key.length + value.length);
        return visitor.visit(key, value);
    }

    void put(byte[] key, byte[] value) {
        undoLog.add(new Undo(key, overlay.put(key, value)));
        writtenBytes += ENTRY_BYTES + key.length + value.length;
    }

    void delete(byte[] key) {
        put(key, DELETED);
    }

    /** Returns the size of all changes since {@link #moveTo}, including those that were rolled back. */
    long writtenBytes() {
        return writtenBytes;
    }

    /** Makes the changes so far permanent for {@link #rollBack}. */
    void savepoint() {
        if (!undoLog.isEmpty()) {
            undoLog = new ArrayList<>();
        }
    }

    void rollBack() {
        for (int i = undoLog.size() - 1; i >= 0; i--) {
            Undo undo = undoLog.get(i);
            if (undo.replaced == null) {
                overlay.remove(undo.key);
            } else {
                overlay.put(undo.key, undo.replaced);
            }
        }
        savepoint();
    }

    /** Moves all changes to a batch, which the caller must write before the next read. */
    void moveTo(WriteBatch batch) {
        overlay.forEach((key, value) -> {
            if (value == DELETED) {
                batch.delete(key);
            } else {
                batch.put(key, value);
            }
        });
        overlay.clear();
        savepoint();
        writtenBytes = 0;
    }
}
