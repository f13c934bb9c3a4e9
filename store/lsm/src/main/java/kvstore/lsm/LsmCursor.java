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
    /** After the first entry, only a gap of this many tombstones is cached, or a long scan would flood the cache. */
    private static final int LONG_GAP = 128;

    private final LsmReadPoint point;
    private final KeyRange range;
    private final boolean descending;
    private final boolean isTraced;
    private final ReadView view;
    private final ReadTime time;
    private final WritePath writes;
    private EntryCursor entries;
    private int headerBytes;
    private boolean onEntry;
    private boolean closed;

    private LsmCursor(LsmReadPoint point, KeyRange range, boolean descending, WritePath writes, @Nullable Trace trace) {
        this.entries = trace == null // a trace shows all tombstones
                ? new RunSkippingCursor(point, range, descending, writes.deletedRuns(), null)
                : point.view().scan(range, point.sequence(), descending, trace);
        this.point = point;
        this.range = range;
        this.descending = descending;
        this.isTraced = trace != null;
        this.view = point.view();
        this.time = point.time();
        this.writes = writes;
    }

    /** @param point its view is already retained, and is released when the cursor is closed, or if opening fails */
    static LsmCursor open(
            LsmReadPoint point, KeyRange range, boolean descending, WritePath writes, @Nullable Trace trace) {
        try {
            return new LsmCursor(point, range, descending, writes, trace);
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
        for (int tombstones = 0; entries.next(); ) {
            if (!entries.isTombstone()) {
                if (acceptUnlessExpired()) {
                    return true;
                }
            } else if (++tombstones == LONG_GAP && !isTraced) {
                return crossGap();
            }
        }
        return false;
    }

    /** Continues from the current tombstone as if the scan started there. */
    private boolean crossGap() throws IOException {
        byte[] key = copy(entries.keyArray(), entries.keyOffset(), entries.keyLength());
        KeyRange rest = descending ? range.before(key) : range.after(key);
        RunSkippingCursor gap = new RunSkippingCursor(point, rest, descending, writes.deletedRuns(), entries);
        entries = gap;
        return first(gap);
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
