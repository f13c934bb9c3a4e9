package kvstore.table;

import java.util.Arrays;
import kvstore.Limits;
import kvstore.codec.LittleEndian;
import kvstore.codec.Varint;

/**
 * A forward iterator over the entries of a block, which reconstructs the prefix-compressed keys. Reusable across
 * blocks.
 */
final class BlockIterator {
    private static final int SHORT_SUFFIX = 16;
    private static final int LONG_VARINTS = 0x808080;

    private byte[] bytes = new byte[0];
    private int start;
    private int end;
    private int keysEnd;
    private int at;
    private int nextValue;
    private byte[] key = new byte[128];
    private int keyLength;
    private int valueOffset;
    private int valueLength;
    private boolean tombstone;
    private boolean malformed;

    /** Positions the iterator before the first entry of a block. */
    void begin(byte[] block, int blockStart, int blockEnd) {
        bytes = block;
        start = blockStart;
        end = blockEnd;
        BlockContent.fetch(block, blockStart, blockEnd);
        beginRestart(0);
    }

    /** Replaces the array by one that has the block at the same offsets, or by an empty one while the iterator rests. */
    void move(byte[] block) {
        bytes = block;
    }

    /** Positions the iterator before the entry at a restart point. */
    void beginRestart(int restart) {
        int restarts = restarts();
        keysEnd = BlockContent.keysEnd(bytes, start, restarts);
        at = BlockContent.keysStart(start, restarts) + BlockContent.keyStart(bytes, start, restarts, restart);
        nextValue = keysEnd + BlockContent.valueStart(bytes, start, restarts, restart);
        keyLength = 0;
        malformed = false;
    }

    /**
     * Advances to the next entry. Returns false at the end of the block or on invalid data (see {@link #malformed}).
     */
    boolean next() {
        int from = at;
        if (from >= keysEnd) {
            return false;
        }
        int lengths = LittleEndian.getInt(bytes, from);
        if ((lengths & LONG_VARINTS) != 0) {
            return nextWithLongVarints();
        }
        at = from + 3;
        return show(lengths & 0x7F, (lengths >>> 8) & 0x7F, (lengths >>> 16) & 0x7F);
    }

    /**
     * Returns the last restart point whose key is not greater than the target, or -1 if there is none or on invalid data.
     * Moves to the first entry.
     */
    int restartOf(byte[] target) {
        int common = BlockContent.common(bytes, start);
        beginRestart(0);
        if (!next()) {
            return -1;
        }
        int order =
                Arrays.compareUnsigned(key, 0, Math.min(common, keyLength), target, 0, Math.min(common, target.length));
        if (order != 0) {
            return order > 0 ? -1 : restarts() - 1;
        }
        return BlockSearch.restartOf(bytes, start, restarts(), target);
    }

    /**
     * Seeks to the first key not less than the target. Returns false if there is none or on invalid data (see {@link
     * #malformed}).
     */
    boolean seek(byte[] target) {
        int restart = restartOf(target);
        if (restart < 0) {
            return keyLength > 0 && !malformed;
        }
        if (restart > 0) {
            beginRestart(restart);
            if (!next()) {
                return false;
            }
        }
        while (compareKey(target) < 0) {
            if (!next()) {
                return false;
            }
        }
        return true;
    }

    /** Compares the current key with another key. */
    int compareKey(byte[] other) {
        return Arrays.compareUnsigned(key, 0, keyLength, other, 0, other.length);
    }

    /** Returns whether iteration stopped early because of an invalid entry. */
    boolean malformed() {
        return malformed;
    }

    int restarts() {
        return BlockContent.restarts(bytes, start);
    }

    /** Returns the array offset of the next entry, or of the end of the keys. */
    int offset() {
        return at;
    }

    /** Returns whether the iterator has reached or passed a restart point. */
    boolean isAt(int restart) {
        int restarts = restarts();
        return at >= BlockContent.keysStart(start, restarts) + BlockContent.keyStart(bytes, start, restarts, restart);
    }

    /** Returns whether all keys were consumed and the last value ends exactly at the end of the block. */
    boolean endsWithBlock() {
        return at == keysEnd && nextValue == end;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the buffer with the current key. Valid until the iterator moves. */
    byte[] key() {
        return key;
    }

    int keyLength() {
        return keyLength;
    }

    byte[] keyCopy() {
        return Arrays.copyOf(key, keyLength);
    }

    boolean isTombstone() {
        return tombstone;
    }

    /** Returns the offset of the current value in {@link #bytes}. */
    int valueOffset() {
        return valueOffset;
    }

    /** Returns the length of the current value, or 0 for a tombstone. */
    int valueLength() {
        return valueLength;
    }

    private boolean nextWithLongVarints() {
        int place = at;
        int shared = Varint.get(bytes, place, keysEnd);
        place += Varint.size(Math.max(shared, 0));
        int suffix = Varint.get(bytes, place, keysEnd);
        place += Varint.size(Math.max(suffix, 0));
        int tag = Varint.get(bytes, place, keysEnd);
        at = place + Varint.size(Math.max(tag, 0));
        return show(shared, suffix, tag);
    }

    private boolean show(int shared, int suffix, int tag) {
        int from = at;
        int length = Math.max(tag - 1, 0);
        int newKeyLength = shared + suffix;
        if ((shared | suffix | tag) < 0
                || shared > keyLength
                || suffix <= 0
                || suffix > keysEnd - from
                || newKeyLength > Limits.MAX_KEY_BYTES
                || length > end - nextValue) {
            malformed = true;
            at = keysEnd;
            return false;
        }
        if (newKeyLength + SHORT_SUFFIX > key.length) {
            key = Arrays.copyOf(key, 2 * newKeyLength + SHORT_SUFFIX);
        }
        if (suffix <= SHORT_SUFFIX && from + SHORT_SUFFIX <= bytes.length) {
            LittleEndian.putLong(key, shared, LittleEndian.getLong(bytes, from));
            LittleEndian.putLong(key, shared + Long.BYTES, LittleEndian.getLong(bytes, from + Long.BYTES));
        } else {
            System.arraycopy(bytes, from, key, shared, suffix);
        }
        keyLength = newKeyLength;
        at = from + suffix;
        tombstone = tag == BlockBuilder.TOMBSTONE_TAG;
        valueOffset = nextValue;
        valueLength = length;
        nextValue += length;
        return true;
    }
}
