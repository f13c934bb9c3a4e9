package kvstore.lsm;

import java.io.IOException;
import java.util.Objects;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.directory.ReadTime;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot, which consists of a {@link ReadView} and a sequence number. The view keeps its memtables, with all their
 * versions, in memory until the snapshot is closed.
 */
final class LsmSnapshot implements Snapshot {
    private final ReadView view;
    private final long sequence;
    private final ReadTime time;
    private final WritePath writes;
    private boolean closed;

    /** @param view already retained; released when the snapshot is closed */
    LsmSnapshot(ReadView view, long sequence, ReadTime time, WritePath writes) {
        this.view = view;
        this.sequence = sequence;
        this.time = time;
        this.writes = writes;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return get(key, null);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        return time.value(stored(key, trace), trace);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return time.entry(stored(key, null));
    }

    private byte @Nullable [] stored(byte[] key, @Nullable Trace trace) throws IOException {
        Limits.checkKey(key);
        if (trace != null) {
            trace.resume();
        }
        retain();
        try {
            return view.get(key, sequence, trace);
        } finally {
            view.release();
        }
    }

    @Override
    public Cursor scan(KeyRange range) {
        return openCursor(range, false, null);
    }

    @Override
    public Cursor scanReverse(KeyRange range) {
        return openCursor(range, true, null);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) {
        return openCursor(range, false, trace);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) {
        return openCursor(range, true, trace);
    }

    /** Returns whether this is a snapshot of the write path's store, and the store has had no write since. */
    boolean isLatestOf(WritePath current) {
        return writes == current && sequence == writes.visibleSequence();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            view.release();
        }
    }

    private Cursor openCursor(KeyRange range, boolean descending, @Nullable Trace trace) {
        Objects.requireNonNull(range, "range");
        retain();
        return LsmCursor.open(view, range, sequence, time, descending, writes, trace);
    }

    /** Retains the view for the caller, so that a concurrent close cannot release the tables during the read. */
    private synchronized void retain() {
        writes.checkOpen();
        if (closed || !view.tryRetain()) {
            throw new IllegalStateException("the snapshot is closed");
        }
    }
}
