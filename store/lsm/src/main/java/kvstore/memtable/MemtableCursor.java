package kvstore.memtable;

import kvstore.KeyRange;
import kvstore.codec.Varint;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.RangeTombstones;
import org.jspecify.annotations.Nullable;

/** A cursor over a memtable at a sequence number. Keys are unpacked into a reused buffer; values are exposed in place. */
final class MemtableCursor extends EntryCursor {
    private static final int TYPICAL_KEY_BYTES = 32;

    private final Entries entries;
    private final ByteArena values;
    private final EntryIterator iterator;
    private final boolean descending;
    private final byte @Nullable [] end;
    private final long sequence;

    private RangeTombstones deletedRanges = RangeTombstones.EMPTY;
    private boolean ended;
    private byte[] key = new byte[TYPICAL_KEY_BYTES];

    MemtableCursor(KeyTree tree, Entries entries, ByteArena values, KeyRange range, boolean descending, long sequence) {
        this.entries = entries;
        this.values = values;
        this.iterator = new EntryIterator(tree, entries, values, descending ? range.to() : range.from(), descending);
        this.descending = descending;
        this.end = descending ? range.from() : range.to();
        this.sequence = sequence;
    }

    /** Makes this cursor return a version as a tombstone if a range deletion has a higher sequence number. */
    MemtableCursor hiding(RangeTombstones bySequence) {
        deletedRanges = bySequence;
        return this;
    }

    @Override
    public boolean next() {
        while (!ended) {
            int entry = iterator.next();
            ended = entry == Entries.NONE || isBeyondEnd(entry);
            int version = ended ? 0 : entries.newest(entry, sequence);
            if (version != 0) {
                key = entries.unpackKey(entry, key);
                showKey(key, 0, entries.keyLength(entry));
                readValue(
                        isHidden(version)
                                ? Versions.TOMBSTONE
                                : entries.versions().value(version));
                return true;
            }
        }
        return false;
    }

    /** Does nothing: the cursor holds no resources. */
    @Override
    public void close() {}

    private boolean isBeyondEnd(int entry) {
        return end != null && entries.compare(end, 0, end.length, entry) > 0 == descending;
    }

    private boolean isHidden(int version) {
        return !deletedRanges.isEmpty()
                && deletedRanges.stampAt(key, 0, keyLength())
                        > entries.versions().sequence(version);
    }

    private void readValue(int address) {
        if (address == Versions.TOMBSTONE) {
            showTombstone();
        } else {
            byte[] chunk = values.chunk(address);
            int start = ByteArena.index(address);
            int length = Varint.get(chunk, start, chunk.length);
            showValue(chunk, start + Varint.size(length), length);
        }
    }
}
