package kvstore.lsm;

import java.io.IOException;
import java.util.Arrays;
import kvstore.KeyRange;
import kvstore.sorted.EntryCursor;
import org.jspecify.annotations.Nullable;

/**
 * The part of a scan from its start, or from a long gap, up to the next live entry. Seeks past the tombstones that {@link DeletedRuns} has cached, returns
 * the other tombstones, and reports them to that cache. The scan then continues with {@link #finish}.
 */
final class RunSkippingCursor extends EntryCursor {
    /** Skipping fewer tombstones is cheaper than maintaining a run. */
    private static final int MIN_TOMBSTONES = 32;

    /** The number of tombstones between two lookups in the cache. A seek costs about as much as that many steps. */
    private static final int LOOKUP_INTERVAL = 8;

    private final LsmReadPoint point;
    private final boolean descending;
    private final DeletedRuns runs;
    private final DeletedRuns.Version version;
    private KeyRange range;
    private EntryCursor entries;
    private long tombstones;

    /** The part of the range up to the last lookup. */
    private @Nullable KeyRange visited;

    /** @param begun the cursor of a scan that has reached the start of the range, or {@code null} to open one */
    RunSkippingCursor(
            LsmReadPoint point, KeyRange range, boolean descending, DeletedRuns runs, @Nullable EntryCursor begun) {
        this.point = point;
        this.range = range;
        this.descending = descending;
        this.runs = runs;
        this.version = new DeletedRuns.Version(point.sequence(), point.view().generation());
        this.entries = begun == null ? scan(runs.trim(range, descending, version)) : begun;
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
        byte[] key = key();
        KeyRange upToKey = KeyRange.of(range.from(), DeletedRuns.successor(key));
        KeyRange fromKey = KeyRange.of(key, range.to());
        visited = descending ? fromKey : upToKey;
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

    /** Reports the tombstones before the current entry, which has expired, and starts another run after it. */
    void passExpired() {
        report(true);
        range = descending ? below(key()) : above(key());
        visited = null;
        tombstones = 0;
    }

    /** Reports the tombstones, and returns the underlying cursor, which the caller uses and closes from now on. */
    EntryCursor finish(boolean onEntry) {
        report(onEntry);
        return entries;
    }

    /** @param onEntry if false, the run ends at a tombstone, so that appends to an empty queue do not split it */
    private void report(boolean onEntry) {
        if (visited == null || tombstones < MIN_TOMBSTONES) {
            return;
        }
        if (onEntry) {
            visited = descending ? above(key()) : below(key());
        }
        runs.scanned(visited, version);
    }

    private KeyRange below(byte[] key) {
        return KeyRange.of(range.from(), key);
    }

    private KeyRange above(byte[] key) {
        return KeyRange.of(DeletedRuns.successor(key), range.to());
    }

    private byte[] key() {
        return Arrays.copyOfRange(entries.keyArray(), entries.keyOffset(), entries.keyOffset() + entries.keyLength());
    }

    @Override
    public void close() throws IOException {
        entries.close();
    }

    private EntryCursor scan(KeyRange part) {
        return point.view().scan(part, point.sequence(), descending, null);
    }
}
