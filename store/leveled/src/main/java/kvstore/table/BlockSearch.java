package kvstore.table;

import java.util.Arrays;
import kvstore.codec.LittleEndian;
import kvstore.codec.Varint;
import kvstore.sorted.KeyPrefix;

/**
 * Point lookup in an uncompressed block, without allocating or reconstructing keys.
 *
 * <p>A binary search over the restart heads finds the last restart point whose key is not greater than the target. A
 * linear scan continues from there, using each entry's shared prefix length. If an entry shares more bytes with the
 * previous key than the previous key shared with the target, the entry is also less than the target. If it shares
 * fewer, it is greater.
 */
final class BlockSearch {
    /** Result: the block does not contain the key. */
    static final long ABSENT = -1;

    /** Result: the block contains a tombstone for the key. */
    static final long TOMBSTONE = -2;

    /** Result: the block has a valid checksum but invalid content. */
    static final long MALFORMED = -3;

    /**
     * The continuation bits of three one-byte varints. Most entries start with three such varints and have none of them
     * set.
     */
    private static final int LONG_VARINTS = 0x808080;

    private BlockSearch() {}

    /**
     * Looks up a key.
     *
     * @return the value's array offset in the upper 32 bits and its length in the lower 32 bits; or {@link #ABSENT},
     *     {@link #TOMBSTONE} or {@link #MALFORMED}
     */
    static long find(byte[] bytes, int start, int end, byte[] key) {
        int restarts = BlockContent.restarts(bytes, start);
        BlockContent.fetch(bytes, start, end);
        int restart = restartOf(bytes, start, restarts, key);
        if (restart < 0) {
            return ABSENT;
        }
        int keys = BlockContent.keysStart(start, restarts);
        int keysEnd = BlockContent.keysEnd(bytes, start, restarts);
        int at = keys + BlockContent.keyStart(bytes, start, restarts, restart);
        int runEnd =
                restart + 1 < restarts ? keys + BlockContent.keyStart(bytes, start, restarts, restart + 1) : keysEnd;
        int value = keysEnd + BlockContent.valueStart(bytes, start, restarts, restart);
        int matched = 0;
        while (at < runEnd) {
            int lengths = LittleEndian.getInt(bytes, at);
            int shared = lengths & 0x7F;
            int suffix = (lengths >>> 8) & 0x7F;
            int tag = (lengths >>> 16) & 0x7F;
            if ((lengths & LONG_VARINTS) == 0) {
                at += 3;
            } else {
                shared = Varint.get(bytes, at, runEnd);
                at += Varint.size(Math.max(shared, 0));
                suffix = Varint.get(bytes, at, runEnd);
                at += Varint.size(Math.max(suffix, 0));
                tag = Varint.get(bytes, at, runEnd);
                at += Varint.size(Math.max(tag, 0));
                if ((shared | suffix | tag) < 0) {
                    return MALFORMED;
                }
            }
            int valueLength = Math.max(tag - 1, 0);
            if (suffix > runEnd - at || valueLength > end - value) {
                return MALFORMED;
            }
            if (shared < matched) {
                return ABSENT;
            }
            if (shared == matched) {
                int rest = key.length - matched;
                int same = commonBytes(bytes, at, suffix, key, matched, rest);
                if (same == rest || (same < suffix && (bytes[at + same] & 0xFF) > (key[matched + same] & 0xFF))) {
                    if (same < suffix) {
                        return ABSENT;
                    }
                    return tag == BlockBuilder.TOMBSTONE_TAG ? TOMBSTONE : (long) value << Integer.SIZE | valueLength;
                }
                matched += same;
            }
            at += suffix;
            value += valueLength;
        }
        return ABSENT;
    }

    /**
     * Returns the last restart point whose key is not greater than {@code key}, or -1 if there is none. The result is
     * arbitrary if {@code key} does not start with the block's common prefix.
     */
    static int restartOf(byte[] bytes, int start, int restarts, byte[] key) {
        int common = BlockContent.common(bytes, start);
        long head = KeyPrefix.of(key, common, key.length - common);
        int heads = start + TableFormat.BLOCK_HEADS;
        int low = 0;
        int high = restarts;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(
                    KeyPrefix.of(bytes, heads + middle * TableFormat.HEAD_BYTES, TableFormat.HEAD_BYTES), head);
            if (order == 0) {
                order = compareRestart(bytes, start, restarts, middle, key);
            }
            if (order <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /**
     * Compares a restart point's key with {@code key}. A malformed entry compares as less; decoding it later reports
     * the error.
     */
    private static int compareRestart(byte[] bytes, int start, int restarts, int restart, byte[] key) {
        int keysEnd = BlockContent.keysEnd(bytes, start, restarts);
        int at = BlockContent.keysStart(start, restarts) + BlockContent.keyStart(bytes, start, restarts, restart);
        int shared = Varint.get(bytes, at, keysEnd);
        at += Varint.size(Math.max(shared, 0));
        int length = Varint.get(bytes, at, keysEnd);
        at += Varint.size(Math.max(length, 0));
        int tag = Varint.get(bytes, at, keysEnd);
        at += Varint.size(Math.max(tag, 0));
        if ((shared | length | tag) < 0 || length > keysEnd - at) {
            return -1;
        }
        return Arrays.compareUnsigned(bytes, at, at + length, key, 0, key.length);
    }

    /** Returns the common prefix length of two array ranges. For short keys, this is faster than calling the JDK. */
    private static int commonBytes(byte[] one, int oneAt, int oneLength, byte[] other, int otherAt, int otherLength) {
        int length = Math.min(oneLength, otherLength);
        int same = 0;
        while (same <= length - Long.BYTES) {
            long difference = LittleEndian.getLong(one, oneAt + same) ^ LittleEndian.getLong(other, otherAt + same);
            if (difference != 0) {
                return same + (Long.numberOfTrailingZeros(difference) >>> 3);
            }
            same += Long.BYTES;
        }
        while (same < length && one[oneAt + same] == other[otherAt + same]) {
            same++;
        }
        return same;
    }
}
