package kvstore.memtable;

import kvstore.codec.Varint;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.RangeTombstones;

/**
 * Base class of the cursors over a skip list at a sequence number. Keys are unpacked into a reused buffer; values are
 * exposed in place. Nodes are never removed, so concurrent inserts do not invalidate a cursor.
 */
abstract class MemtableCursor extends EntryCursor {
    private static final int TYPICAL_KEY_BYTES = 32;

    final SkipList list;

    private final ByteArena values;
    private final long sequence;

    private RangeTombstones deletedRanges = RangeTombstones.EMPTY;
    private boolean started;
    /** The current node; 0 at the end. */
    private int node;

    private byte[] key = new byte[TYPICAL_KEY_BYTES];

    MemtableCursor(SkipList list, ByteArena values, long sequence) {
        this.list = list;
        this.values = values;
        this.sequence = sequence;
    }

    /** Makes this cursor return a version as a tombstone if a range deletion has a higher sequence number. */
    final MemtableCursor hiding(RangeTombstones bySequence) {
        deletedRanges = bySequence;
        return this;
    }

    /** Returns the first node in iteration order, or 0. */
    abstract int first();

    /** Returns the node after the current one in iteration order, or 0. */
    abstract int after(int current);

    /** Returns whether the node is still within the cursor's range. */
    abstract boolean inRange(int candidate);

    @Override
    public final boolean next() {
        if (started && node == 0) {
            return false;
        }
        node = started ? after(node) : first();
        started = true;
        while (node != 0 && inRange(node)) {
            readKey();
            int version = list.versions().newest(list.nodes().versions(node), sequence);
            if (version != 0) {
                readValue(
                        isHidden(version) ? Versions.TOMBSTONE : list.versions().value(version));
                return true;
            }
            node = after(node);
        }
        node = 0;
        return false;
    }

    /** Does nothing: the cursor holds no resources. */
    @Override
    public final void close() {}

    private boolean isHidden(int version) {
        return !deletedRanges.isEmpty()
                && deletedRanges.stampAt(key, 0, keyLength()) > list.versions().sequence(version);
    }

    private void readKey() {
        key = list.nodes().unpackKey(node, key);
        showKey(key, 0, list.nodes().keyLength(node));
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
