package kvstore.sorted;

import java.io.IOException;
import java.util.function.Function;
import kvstore.KeyRange;
import kvstore.sorted.RangeTombstones.Fragment;
import org.jspecify.annotations.Nullable;

/**
 * A cursor that skips the entries hidden by a {@link RangeMask}. It seeks past a deleted range by reopening its source,
 * so the cost does not depend on the number of hidden entries. Tombstones that cover no entry cost nothing.
 */
final class MaskedCursor extends EntryCursor {
    /** Stepping over this many entries is cheaper than a seek. */
    private static final int MAX_SEQUENTIAL_SKIPS = 8;

    private final RangeMask mask;
    private final boolean descending;
    private final Function<KeyRange, EntryCursor> opener;

    /** The range of the current or next source; {@code null} if a tombstone covers the rest of the scan. */
    private @Nullable KeyRange remaining;

    private @Nullable EntryCursor source;

    /** The tombstone or gap that contains the source's last entry. */
    private @Nullable Fragment fragment;

    private int skipped;
    private ReadCounts earlierSources = ReadCounts.NOTHING;
    private boolean closed;

    MaskedCursor(RangeMask mask, KeyRange range, boolean descending, Function<KeyRange, EntryCursor> opener) {
        this.mask = mask;
        this.descending = descending;
        this.opener = opener;
        this.remaining = withoutHiddenStart(range);
    }

    /** Skips a tombstone that covers the bound at which the scan starts, so that none of its entries are read. */
    private @Nullable KeyRange withoutHiddenStart(KeyRange range) {
        byte[] bound = descending ? range.to() : range.from();
        if (bound == null) {
            return range;
        }
        RangeTombstones tombstones = mask.tombstones();
        Fragment first = descending ? tombstones.fragmentBefore(bound) : tombstones.fragmentAt(bound, 0, bound.length);
        return first.stamp() > mask.stamp() ? beyond(first, range) : range;
    }

    @Override
    public boolean next() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        while (remaining != null) {
            KeyRange range = remaining;
            if (source == null) {
                source = opener.apply(range);
            }
            EntryCursor entry = source;
            if (!entry.next()) {
                return false;
            }
            Fragment current = locate(entry);
            boolean hidden = current.stamp() > mask.stamp();
            if (!hidden || (++skipped == 1 && mask.reportsSkips())) {
                showEntry(entry, hidden);
                return true;
            }
            if (skipped > MAX_SEQUENTIAL_SKIPS) {
                remaining = beyond(current, range);
                source = null;
                earlierSources = earlierSources.plus(entry.tally());
                entry.close();
            }
        }
        return false;
    }

    private Fragment locate(EntryCursor entry) {
        if (fragment == null || !fragment.contains(entry.keyArray(), entry.keyOffset(), entry.keyLength())) {
            fragment = mask.tombstones().fragmentAt(entry.keyArray(), entry.keyOffset(), entry.keyLength());
            skipped = 0;
        }
        return fragment;
    }

    private void showEntry(EntryCursor entry, boolean hidden) {
        showKey(entry.keyArray(), entry.keyOffset(), entry.keyLength());
        if (hidden || entry.isTombstone()) {
            showTombstone();
        } else {
            showValue(entry.valueArray(), entry.valueOffset(), entry.valueLength());
        }
    }

    /** Returns the part of the range that follows the tombstone in scan order, or {@code null} if there is none. */
    private @Nullable KeyRange beyond(Fragment tombstone, KeyRange range) {
        if (!descending && tombstone.to() == null) {
            return null;
        }
        KeyRange rest = range.intersection(
                descending ? KeyRange.of(null, tombstone.from()) : KeyRange.of(tombstone.to(), null));
        return rest.isEmpty() ? null : rest;
    }

    @Override
    public ReadCounts tally() {
        return source == null ? earlierSources : earlierSources.plus(source.tally());
    }

    @Override
    public void close() throws IOException {
        closed = true;
        if (source != null) {
            source.close();
        }
    }
}
