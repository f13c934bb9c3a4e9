package kvstore.etcd.mvcc;

import java.io.Closeable;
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

    @SuppressWarnings("ReferenceEquality") // DELETED is a sentinel
    byte @Nullable [] get(byte[] key) throws IOException {
        byte[] pending = overlay.get(key);
        byte[] value = pending == null ? store.get(key) : pending == DELETED ? null : pending;
        budget.read(value == null ? 0 : value.length);
        return value;
    }

    /** Visits the records from {@code from}, inclusive, to {@code to}, exclusive, in order. */
    void scan(byte[] from, byte[] to, Visitor visitor) throws IOException {
        try (Scan scan = open(from, to, budget)) {
            boolean more = true;
            while (more && scan.next()) {
                more = visitor.visit(scan.key(), scan.value());
            }
        }
    }

    /** Starts a scan that is charged to the given budget. No record may change until it is closed. */
    Scan open(byte[] from, byte[] to, Budget charged) throws IOException {
        return new Scan(overlay.subMap(from, to).entrySet().iterator(), store.scan(KeyRange.of(from, to)), charged);
    }

    /** Merges a range of the store with the overlay. */
    static final class Scan implements Closeable {
        private final Iterator<Map.Entry<byte[], byte[]>> changes;
        private final Cursor cursor;
        private final Budget budget;
        private Map.@Nullable Entry<byte[], byte[]> change;
        private byte @Nullable [] stored;
        private byte[] key = DELETED;
        private byte[] value = DELETED;

        /** Negative if the current record is from the store, positive if from the overlay, and 0 if both have it. */
        private int order;

        private Scan(Iterator<Map.Entry<byte[], byte[]>> changes, Cursor cursor, Budget budget) {
            this.changes = changes;
            this.cursor = cursor;
            this.budget = budget;
        }

        @SuppressWarnings("ReferenceEquality") // DELETED is a sentinel
        boolean next() throws IOException {
            do {
                if (order <= 0) {
                    stored = cursor.next() ? cursor.key() : null;
                }
                if (order >= 0) {
                    change = changes.hasNext() ? changes.next() : null;
                }
                if (stored == null && change == null) {
                    return false;
                }
                order = change == null ? -1 : stored == null ? 1 : Arrays.compareUnsigned(stored, change.getKey());
                key = order < 0
                        ? Objects.requireNonNull(stored)
                        : Objects.requireNonNull(change).getKey();
                value = order < 0
                        ? cursor.value()
                        : Objects.requireNonNull(change).getValue();
            } while (value == DELETED);
            budget.read(key.length + value.length);
            return true;
        }

        byte[] key() {
            return key;
        }

        byte[] value() {
            return value;
        }

        @Override
        public void close() throws IOException {
            cursor.close();
        }
    }

    boolean hasChanges() {
        return !overlay.isEmpty();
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
    @SuppressWarnings("ReferenceEquality") // DELETED is a sentinel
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
