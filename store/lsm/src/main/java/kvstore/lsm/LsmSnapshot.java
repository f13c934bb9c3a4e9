package kvstore.lsm;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.explain.Trace;
import kvstore.internal.Transactions;
import kvstore.sorted.KeyBatch;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the store at a {@link LsmReadPoint}. Its view keeps its memtables, with all their
 * versions, in memory until the snapshot is closed.
 */
final class LsmSnapshot implements Snapshot, Transactions.TtlAware {
    private final LsmReadPoint point;
    private final WritePath writes;
    private boolean closed;

    /** @param point its view is already retained, and is released when the snapshot is closed */
    LsmSnapshot(LsmReadPoint point, WritePath writes) {
        this.point = point;
        this.writes = writes;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return get(key, null);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        return point.time().value(stored(key, trace), trace);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return point.time().entry(stored(key, null));
    }

    private byte @Nullable [] stored(byte[] key, @Nullable Trace trace) throws IOException {
        Limits.checkKey(key);
        if (trace != null) {
            trace.resume();
        }
        retain();
        try {
            return point.view().get(key, point.sequence(), trace);
        } finally {
            point.view().release();
        }
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        KeyBatch batch = new KeyBatch(keys);
        retain();
        try {
            point.view().getAll(batch, point.sequence());
        } finally {
            point.view().release();
        }
        List<byte @Nullable []> values = batch.values();
        values.replaceAll(stored -> point.time().value(stored, null));
        return values;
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

    @Override
    public boolean mayHaveTtls() {
        return point.time().mayHide();
    }

    /** Returns whether this is a snapshot of the write path's store, and the store has had no write since. */
    boolean isLatestOf(WritePath current) {
        return writes == current && point.sequence() == writes.visibleSequence();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            point.view().release();
        }
    }

    private Cursor openCursor(KeyRange range, boolean descending, @Nullable Trace trace) {
        Objects.requireNonNull(range, "range");
        retain();
        return LsmCursor.open(point, range, descending, writes, trace);
    }

    /** Retains the view for the caller, so that a concurrent close cannot release the tables during the read. */
    private synchronized void retain() {
        writes.checkOpen();
        if (closed || !point.view().tryRetain()) {
            throw new IllegalStateException("the snapshot is closed");
        }
    }
}
