package kvstore.table;

import java.util.Arrays;
import kvstore.codec.Varint;

/**
 * Builds the index section of a table. For each block, it stores the on-disk size and a separator: the shortest prefix
 * of the block's first key that distinguishes it from the last key of the previous block.
 */
final class IndexBuilder {
    private byte[] bytes = new byte[1024];
    private int length;
    private byte[] separator = new byte[64];
    private int separatorLength;

    /**
     * Starts the entry for the next block. The separator is a prefix of its first key, and greater than all earlier
     * keys.
     */
    void begin(byte[] key, int offset, int keyLength) {
        int shared = Arrays.mismatch(separator, 0, separatorLength, key, offset, offset + keyLength);
        shared = shared < 0 ? keyLength : shared;
        reserve(keyLength);
        length = Varint.put(bytes, length, shared);
        length = Varint.put(bytes, length, keyLength - shared);
        System.arraycopy(key, offset + shared, bytes, length, keyLength - shared);
        length += keyLength - shared;
        if (separator.length < keyLength) {
            separator = new byte[2 * keyLength];
        }
        System.arraycopy(key, offset, separator, 0, keyLength);
        separatorLength = keyLength;
    }

    /** Completes the current entry with the on-disk size of its block. */
    void end(int blockBytes) {
        length = Varint.put(bytes, length, blockBytes);
    }

    /** Returns whether the index has capacity for another block. */
    boolean hasRoom() {
        return length < TableFormat.MAX_SECTION_BYTES - (128 << 10);
    }

    byte[] array() {
        return bytes;
    }

    int byteSize() {
        return length;
    }

    private void reserve(int keyLength) {
        int needed = length + keyLength + 3 * Varint.MAX_BYTES;
        if (needed > bytes.length) {
            long capacity = Math.max(needed, 2L * bytes.length);
            bytes = Arrays.copyOf(bytes, (int) Math.min(capacity, TableFormat.MAX_SECTION_BYTES));
        }
    }
}
