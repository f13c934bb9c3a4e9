package kvstore.simple.adapter;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import org.jspecify.annotations.Nullable;

/** A snapshot on a {@link ReadView} of all keys. The view stays open until the snapshot and its cursors are closed. */
final class ViewSnapshot implements Snapshot {
    private final ManagedStore store;
    private final ReadView view;
    private int users = 1;
    private boolean closed;

    ViewSnapshot(ManagedStore store, ReadView view) {
        this.store = store;
        this.view = view;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        Entry entry = find(key);
        return entry == null ? null : entry.value();
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return new ViewCursor(store, acquire(), range, false, this::release);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return new ViewCursor(store, acquire(), range, true, this::release);
    }

    private synchronized ReadView acquire() {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        users++;
        return view;
    }

    private synchronized void release() {
        if (--users == 0) {
            view.close();
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            release();
        }
    }
}
