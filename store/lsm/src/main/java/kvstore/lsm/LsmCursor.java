package kvstore.lsm;

import java.io.IOException;
import java.lang.ref.Reference;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.clock.ReadTime;
import kvstore.explain.Trace;
import kvstore.sorted.EntryCursor;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the store at a {@link LsmReadPoint} that skips tombstones and expired entries. Retains the view
 * until it is closed.
 */
final class LsmCursor implements Cursor {
    private final ReadView view;
    private final ReadTime time;
    private final WritePath writes;
    private EntryCursor entries;
    private int headerBytes;
    private boolean onEntry;
    private boolean closed;

    private LsmCursor(EntryCursor entries, LsmReadPoint point, WritePath writes) {
        this.entries = entries;
        this.view = point.view();
        this.time = point.time();
        this.writes = writes;
    }

    /** @param point its view is already retained, and is released when the cursor is closed, or if opening fails */
    static LsmCursor open(
            LsmReadPoint point, KeyRange range, boolean descending, WritePath writes, @Nullable Trace trace) {
        try {
            EntryCursor entries = trace == null // a trace shows all tombstones
                    ? new RunSkippingCursor(point, range, descending, writes.deletedRuns())
                    : point.view().scan(range, point.sequence(), descending, trace);
            return new LsmCursor(entries, point, writes);
        } catch (RuntimeException | Error e) {
            point.view().release();
            throw e;
        }
    }

    @Override
    public boolean next() throws IOException {
        try {
            return advance();
        } finally {
            Reference.reachabilityFence(view); // see whileRetained
        }
    }

    private boolean advance() throws IOException {
        onEntry = false;
        checkOpen();
        if (entries instanceof RunSkippingCursor start) {
            return first(start);
        }
        while (nextLive()) {
            if (acceptUnlessExpired()) {
                return true;
            }
        }
        return false;
    }

    /** Finds the first entry. A separate method keeps this work out of the hot loop of a long scan. */
    private boolean first(RunSkippingCursor start) throws IOException {
        while (nextLive() && !acceptUnlessExpired()) {
            start.passExpired();
        }
        entries = start.finish(onEntry);
        return onEntry;
    }

    private boolean acceptUnlessExpired() {
        headerBytes = time.headerBytes(entries.valueArray(), entries.valueOffset(), entries.valueLength());
        onEntry = headerBytes != ReadTime.EXPIRED;
        return onEntry;
    }

    /** Advances to the next entry that is not a tombstone. */
    private boolean nextLive() throws IOException {
        while (entries.next()) {
            if (!entries.isTombstone()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public byte[] key() {
        checkOnEntry();
        return copy(entries.keyArray(), entries.keyOffset(), entries.keyLength());
    }

    @Override
    public byte[] value() {
        checkOnEntry();
        return copy(entries.valueArray(), entries.valueOffset() + headerBytes, entries.valueLength() - headerBytes);
    }

    @Override
    public Optional<Duration> timeToLive() {
        checkOnEntry();
        return whileRetained(time.timeToLive(entries.valueArray(), entries.valueOffset(), headerBytes));
    }

    @Override
    public Optional<Instant> expiry() {
        checkOnEntry();
        return whileRetained(time.expiry(entries.valueArray(), entries.valueOffset(), headerBytes));
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            onEntry = false;
            try {
                entries.close();
            } finally {
                view.release();
            }
        }
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        try {
            writes.checkOpen();
        } catch (IllegalStateException e) {
            close(); // the store is closed: release the cursor's files
            throw e;
        }
    }

    private void checkOnEntry() {
        writes.checkOpen();
        if (!onEntry) {
            throw new IllegalStateException("the cursor is not on an entry: call next() first");
        }
    }

    private byte[] copy(byte[] array, int offset, int length) {
        return whileRetained(Arrays.copyOfRange(array, offset, offset + length));
    }

    /** Keeps the view reachable until the result is computed, even if this is the last call of an unclosed cursor. */
    private <T> T whileRetained(T result) {
        try {
            return result;
        } finally {
            Reference.reachabilityFence(view);
        }
    }
}
