package kvstore.simple.adapter;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/** A cursor over a range of a {@link ReadView}. */
final class ViewCursor implements Cursor {
    private final ManagedStore store;
    private @Nullable Runnable release;
    private EntryIterator entries;
    private @Nullable KeyValue current;

    /**
     * @param descending reads the whole range into memory, because a simple store iterates only forward
     * @param release runs once, when the cursor is closed or cannot be opened
     */
    ViewCursor(ManagedStore store, ReadView view, KeyRange range, boolean descending, Runnable release)
            throws IOException {
        this.store = store;
        this.release = release;
        try {
            store.checkOpen();
            EntryIterator ascending = within(range, view.scan(startOf(range)));
            entries = descending ? EntryIterator.of(ascending.toList().reversed()) : ascending;
        } catch (IOException | RuntimeException | Error e) {
            release.run();
            throw e;
        }
    }

    static byte[] startOf(KeyRange range) {
        return requireNonNullElse(range.from(), Bytes.EMPTY);
    }

    /** Ends a scan that began at {@link #startOf} where the range ends. */
    static EntryIterator within(KeyRange range, EntryIterator scan) {
        return () -> {
            KeyValue entry = scan.next();
            return entry != null && range.contains(entry.key()) ? entry : null;
        };
    }

    @Override
    public boolean next() throws IOException {
        store.checkOpen();
        try {
            current = entries.next();
            return current != null;
        } catch (IOException e) {
            store.checkOpen(); // a concurrent close may have closed the file
            entries = () -> {
                throw e;
            }; // a retry would skip the unreadable entries
            throw e;
        }
    }

    @Override
    public byte[] key() {
        return current().key().clone();
    }

    @Override
    public byte[] value() {
        return requireNonNull(current().value(), "the store's scan returned a tombstone")
                .clone();
    }

    private KeyValue current() {
        if (current == null) {
            throw new IllegalStateException("the cursor is not at an entry; check the result of next()");
        }
        return current;
    }

    @Override
    public void close() {
        current = null;
        entries = () -> {
            throw new IllegalStateException("the cursor is closed");
        };
        if (release != null) {
            release.run();
            release = null;
        }
    }
}
