package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.WriteBatch;
import kvstore.net.link.TtlChecksum;
import kvstore.net.v1.Condition;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Unchanged;

/**
 * Validates the reads of a transaction when its commit is applied, without the transaction's snapshot.
 *
 * <p>A range is unchanged if it has as many live entries as it had in the snapshot, and none is newer than the
 * snapshot's revision. An entry that is live now and not newer was live in the snapshot too, because nothing revives an
 * expired entry. So an update or insert shows as a newer version, and a delete or expiry as a lower count.
 *
 * <p>The result depends only on the log. The work is bounded by the count, because validation stops at the first entry
 * that is too new or too many. Only tombstones and expired entries add to it; see {@link EmptyRanges}.
 *
 * <p>Not thread-safe.
 */
final class ReadValidator {
    /** The time to reach the next live entry above which the skipped range is cached. */
    private static final long SLOW_SKIP_NANOS = 200_000;

    private final Reader store;
    private final SlotOwnership ownership;
    private final EmptyRanges emptyRanges = new EmptyRanges();

    ReadValidator(Reader store, SlotOwnership ownership) {
        this.store = store;
        this.ownership = ownership;
    }

    /** Compares the live entries of one range with what the transaction has read. */
    static final class Comparison {
        private final ReadPoint since;
        private final Unchanged expected;
        private int count;
        private long ttlChecksum;
        private long earliestDeadline = ExpiryIndex.NONE;
        private boolean changed;

        Comparison(ReadPoint since, Unchanged expected) {
            this.since = since;
            this.expected = expected;
        }

        /** Adds a live entry, and returns whether the range may still be unchanged. */
        boolean add(ByteString key, StoredEntry entry) {
            if (expected.hasTtlChecksum()) {
                ttlChecksum += TtlChecksum.of(key.toByteArray(), entry.ttlMillis(since.getClockMillis()));
            }
            earliestDeadline = ExpiryIndex.earlier(earliestDeadline, entry);
            changed |= ++count > expected.getEntries() || entry.version() > since.getRevision();
            return !changed;
        }

        /** Returns the expectation that the entries meet, unless one of them is too new. */
        Unchanged found() {
            Unchanged.Builder found = expected.toBuilder().setEntries(Math.min(count, expected.getEntries()));
            return (expected.hasTtlChecksum() ? found.setTtlChecksum(ttlChecksum) : found).build();
        }

        long earliestDeadline() {
            return earliestDeadline;
        }

        boolean matches() {
            return !changed && count == expected.getEntries() && ttlChecksum == expected.getTtlChecksum();
        }
    }

    /** Evaluates an {@link Unchanged} condition against the store and the earlier writes of the same log entry. */
    Comparison compare(ReadPoint since, Condition condition, PendingEntries entries) throws IOException {
        Comparison comparison = new Comparison(since, condition.getUnchanged());
        ByteString from = condition.getKey();
        ByteString to = condition.getUnchanged().getTo();
        // With other slots, the data has been sharded since the snapshot. A future revision is from another history.
        if (!SlotRange.of(since).equals(ownership.slots()) || since.getRevision() > entries.revision()) {
            comparison.changed = true;
        } else if (!condition.getUnchanged().hasTo()) {
            StoredEntry entry = entries.find(from);
            var _ = entry == null || comparison.add(from, entry);
        } else {
            var _ = addPending(from, to, entries, comparison)
                    && !entries.isCleared()
                    && addStored(from, to, entries, comparison);
        }
        return comparison;
    }

    /** @param to empty if the range has no upper bound */
    private static boolean addPending(ByteString from, ByteString to, PendingEntries entries, Comparison comparison)
            throws IOException {
        for (ByteString key : entries.putKeysFrom(from)) {
            if (!to.isEmpty() && PendingEntries.KEY_ORDER.compare(key, to) >= 0) {
                break;
            }
            StoredEntry entry = entries.find(key);
            if (entry != null && !comparison.add(key, entry)) {
                return false;
            }
        }
        return true;
    }

    private boolean addStored(ByteString from, ByteString to, PendingEntries entries, Comparison comparison)
            throws IOException {
        byte[] end = to.isEmpty() ? StoredEntry.afterAllKeys() : StoredEntry.key(to);
        for (EmptyRanges.Span part : emptyRanges.unknownParts(StoredEntry.key(from), end)) {
            if (!addStored(part, entries, comparison)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Scans a part of the range. A skipped key counts as empty space even if the current log entry has put it, because
     * {@link #written} then removes it from the cache.
     */
    private boolean addStored(EmptyRanges.Span part, PendingEntries entries, Comparison comparison) throws IOException {
        byte[] emptyFrom = part.from;
        long skipStart = System.nanoTime();
        try (Cursor cursor = store.scan(KeyRange.of(part.from, part.to))) {
            while (cursor.next()) {
                byte[] stored = cursor.key();
                ByteString key = UnsafeByteOperations.unsafeWrap(stored, 1, stored.length - 1);
                if (entries.isChanged(key) || !ownership.slots().has(key)) {
                    continue;
                }
                StoredEntry entry = StoredEntry.of(cursor.value());
                if (entry.isExpired(entries.expiryMillis())) {
                    continue;
                }
                emptyRanges.add(emptyFrom, stored, isSlowSince(skipStart));
                if (!comparison.add(key, entry)) {
                    return false;
                }
                emptyFrom = EmptyRanges.after(stored);
                skipStart = System.nanoTime();
            }
        }
        emptyRanges.add(emptyFrom, part.to, isSlowSince(skipStart));
        return true;
    }

    private static boolean isSlowSince(long startNanos) {
        return System.nanoTime() - startNanos > SLOW_SKIP_NANOS;
    }

    /** Call after the batch of each log entry has been written. */
    void written(WriteBatch batch) {
        emptyRanges.removePuts(batch);
    }
}
