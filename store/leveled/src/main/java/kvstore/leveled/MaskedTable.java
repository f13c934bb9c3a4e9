package kvstore.leveled;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyRange;
import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.KeyBatch;
import kvstore.sorted.RangeMask;
import kvstore.sorted.SortedTable;
import org.jspecify.annotations.Nullable;

/** A view of a table without the entries that newer range tombstones hide. The metadata describes the whole file. */
record MaskedTable(SortedTable table, RangeMask mask) implements SortedTable {
    /** A hidden key is reported as absent, not as deleted: a younger table on a deeper level may contain it. */
    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        if (!mask.hides(key)) {
            return table.get(key, trace);
        }
        if (trace != null) {
            trace.at(Place.Kind.TABLE, name());
            trace.note(Action.RANGE).as(Outcome.SKIPPED, "a newer range tombstone covers the key");
        }
        return null;
    }

    @Override
    public KeyBatch.Source lookups() {
        KeyBatch.Source unmasked = table.lookups();
        return key -> mask.hides(key) ? null : unmasked.get(key);
    }

    @Override
    public EntryCursor ascending(KeyRange range) {
        return mask.scan(range, false, table::ascending);
    }

    @Override
    public EntryCursor descending(KeyRange range) {
        return mask.scan(range, true, table::descending);
    }

    @Override
    public long entries() {
        return table.entries();
    }

    @Override
    public long sizeBytes() {
        return table.sizeBytes();
    }

    @Override
    public int lastChecksum() {
        return table.lastChecksum();
    }

    @Override
    public long lastChecksumOffset() {
        return table.lastChecksumOffset();
    }

    @Override
    public byte[] smallestKey() {
        return table.smallestKey();
    }

    @Override
    public byte[] largestKey() {
        return table.largestKey();
    }

    @Override
    public Path path() {
        return table.path();
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
