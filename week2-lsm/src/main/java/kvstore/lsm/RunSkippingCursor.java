package kvstore.lsm;

import java.io.IOException;
import java.util.Arrays;
import kvstore.KeyRange;
import kvstore.sorted.EntryCursor;
import org.jspecify.annotations.Nullable;

/**
 * The part of a scan up to its first live entry. Seeks past the tombstones that {@link DeletedRuns} has cached, returns
 * the other tombstones, and reports them to that cache. The scan then continues with {@link #finish}.
 */
final class RunSkippingCursor extends EntryCursor {
    /** Skipping fewer tombstones is cheaper than maintaining a run. */
    private static final int MIN_TOMBSTONES = 32;

    /** The number of tombstones between two lookups in the cache. A seek costs about as much as that many steps. */
    private static final int LOOKUP_INTERVAL = 8;

    private final LsmReadPoint point;
    private final KeyRange range;
    private final boolean descending;
    private final DeletedRuns runs;
    private final DeletedRuns.Version version;
    private EntryCursor entries;
    private long tombstones;

    /** The part of the range up to the last lookup. It ends at a tombstone, so appends to a queue stay outside it. */
    private @Nullable KeyRange empty;

    RunSkippingCursor(LsmReadPoint point, KeyRange range, boolean descending, DeletedRuns runs) {
        this.point = point;
        this.range = range;
        this.descending = descending;
        this.runs = runs;
        this.version = new DeletedRuns.Version(point.sequence(), point.view().generation());
        this.entries = scan(runs.trim(range, descending, version));
    }

    @Override
    public boolean next() throws IOException {
        while (entries.next()) {
            if (!entries.isTombstone() || ++tombstones % LOOKUP_INTERVAL != 0 || !seekPastRun()) {
                show(entries);
                return true;
            }
        }
        return false;
    }

    /** Seeks past the run that contains the current tombstone. Returns {@code false} if there is no such run. */
    private boolean seekPastRun() throws IOException {
        int offset = entries.keyOffset();
        byte[] key = Arrays.copyOfRange(entries.keyArray(), offset, offset + entries.keyLength());
        KeyRange upToKey = KeyRange.of(range.from(), Arrays.copyOf(key, key.length + 1));
        KeyRange fromKey = KeyRange.of(key, range.to());
        empty = descending ? fromKey : upToKey;
        KeyRange remaining = descending ? upToKey : fromKey;
        KeyRange trimmed = runs.trim(remaining, descending, version);
        if (trimmed.equals(remaining)) {
            return false;
        }
        EntryCursor previous = entries;
        entries = scan(trimmed);
        previous.close();
        return true;
    }

    /** Reports the tombstones, and returns the underlying cursor, which the caller uses and closes from now on. */
    EntryCursor finish() {
        if (empty != null && tombstones >= MIN_TOMBSTONES) {
            runs.scanned(empty, version);
        }
        return entries;
    }

    @Override
    public void close() throws IOException {
        entries.close();
    }

    private EntryCursor scan(KeyRange part) {
        return point.view().scan(part, point.sequence(), descending, null);
    }
}
