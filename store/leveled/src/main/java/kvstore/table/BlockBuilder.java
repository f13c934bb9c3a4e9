package kvstore.table;

import java.util.Arrays;
import kvstore.codec.LittleEndian;
import kvstore.codec.Varint;
import org.jspecify.annotations.Nullable;

/**
 * Builds one data block from entries in key order. Keys and values are stored separately, both here and in the finished
 * block. A search reads only keys, and without interleaved values several keys fit in one or two cache lines.
 */
final class BlockBuilder {
    /**
     * The number of entries between restart points. A lookup scans half of them on average. With 16-byte keys, a
     * restart point costs about 20 bytes, so an interval of 8 adds 2% to a block of 100-byte values.
     */
    static final int RESTART_INTERVAL = 8;

    /** The tag that marks a tombstone. */
    static final int TOMBSTONE_TAG = 0;

    private byte[] header = new byte[256];
    private byte[] keys = new byte[2048];
    private byte[] ownValues = new byte[8192];
    private byte[] values = ownValues;
    private int valuesOffset;
    private int keysBytes;
    private int valuesBytes;

    /** Where each restart's entry begins: for restart i, element 2i is its offset in the keys, and 2i + 1 in the values. */
    private int[] starts = new int[64];

    /** The bounds of each restart's key in {@link #keys}: restart i begins at element 2i and ends at element 2i + 1. */
    private int[] keyPlaces = new int[64];

    private int restarts;
    private int entries;

    boolean isEmpty() {
        return entries == 0;
    }

    /** Returns the current uncompressed size of the block. */
    int contentBytes() {
        return TableFormat.keysOffset(restarts) + keysBytes + valuesBytes;
    }

    /**
     * Adds an entry, copying its key and value.
     *
     * @param shared the length of the prefix that the key shares with the previous key in the block
     * @param value {@code null} for a tombstone
     */
    void add(
            byte[] key, int offset, int length, int shared, byte @Nullable [] value, int valueOffset, int valueLength) {
        addKey(key, offset, length, shared, value == null ? TOMBSTONE_TAG : valueLength + 1);
        if (value != null) {
            if (valueLength > ownValues.length - valuesBytes) {
                ownValues = Arrays.copyOf(ownValues, Math.max(valuesBytes + valueLength, 2 * ownValues.length));
                values = ownValues;
            }
            System.arraycopy(value, valueOffset, ownValues, valuesBytes, valueLength);
            valuesBytes += valueLength;
        }
    }

    /** Adds the only entry of a block without copying its value, which must not be modified until {@link #clear}. */
    void addAlone(byte[] key, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        addKey(key, offset, length, 0, valueLength + 1);
        values = value;
        valuesOffset = valueOffset;
        valuesBytes = valueLength;
    }

    /** Builds the block header, including the restart arrays. Must be called after the last entry is added. */
    void finish(byte[] lastKey, int lastKeyLength) {
        int common = Arrays.mismatch(keys, keyPlaces[0], keyPlaces[1], lastKey, 0, lastKeyLength);
        common = common < 0 ? lastKeyLength : common;
        int bytes = TableFormat.keysOffset(restarts);
        if (header.length < bytes) {
            header = new byte[2 * bytes];
        }
        LittleEndian.putInt(header, TableFormat.BLOCK_ENTRIES, entries);
        LittleEndian.putInt(header, TableFormat.BLOCK_RESTARTS, restarts);
        LittleEndian.putInt(header, TableFormat.BLOCK_COMMON, common);
        LittleEndian.putInt(header, TableFormat.BLOCK_KEYS_BYTES, keysBytes);
        // A restart's head is the first bytes of its key after the block's common prefix, padded with zeros.
        int startsAt = TableFormat.BLOCK_HEADS + restarts * TableFormat.HEAD_BYTES;
        for (int i = 0; i < restarts; i++) {
            int at = TableFormat.BLOCK_HEADS + i * TableFormat.HEAD_BYTES;
            int from = keyPlaces[2 * i] + common;
            int headBytes = Math.min(TableFormat.HEAD_BYTES, keyPlaces[2 * i + 1] - from);
            LittleEndian.putLong(header, at, 0);
            System.arraycopy(keys, from, header, at, headBytes);
            LittleEndian.putInt(header, startsAt + i * TableFormat.START_BYTES, starts[2 * i]);
            LittleEndian.putInt(header, startsAt + i * TableFormat.START_BYTES + Integer.BYTES, starts[2 * i + 1]);
        }
    }

    /** Returns the buffer whose first {@link #headerBytes} bytes are the block header. */
    byte[] header() {
        return header;
    }

    int headerBytes() {
        return TableFormat.keysOffset(restarts);
    }

    byte[] keys() {
        return keys;
    }

    int keysBytes() {
        return keysBytes;
    }

    byte[] values() {
        return values;
    }

    int valuesOffset() {
        return valuesOffset;
    }

    int valuesBytes() {
        return valuesBytes;
    }

    /** Copies the content of the finished block to the start of an array. */
    void copyTo(byte[] target) {
        System.arraycopy(header(), 0, target, 0, headerBytes());
        System.arraycopy(keys, 0, target, headerBytes(), keysBytes);
        System.arraycopy(values, valuesOffset, target, headerBytes() + keysBytes, valuesBytes);
    }

    /** Resets the builder for the next block. */
    void clear() {
        keysBytes = 0;
        values = ownValues;
        valuesOffset = 0;
        valuesBytes = 0;
        restarts = 0;
        entries = 0;
    }

    /**
     * Appends three varints (shared bytes, suffix length, tag) and the key's suffix to {@link #keys}, and counts the
     * entry. {@link #reserveKey} makes space for them.
     */
    private void addKey(byte[] key, int offset, int length, int sharedWithPrevious, int tag) {
        int shared = sharedWithPrevious;
        boolean restart = entries % RESTART_INTERVAL == 0;
        if (restart) {
            shared = 0;
            beginRestart();
        }
        int suffix = length - shared;
        reserveKey(suffix);
        int at = Varint.put(keys, keysBytes, shared);
        at = Varint.put(keys, at, suffix);
        at = Varint.put(keys, at, tag);
        System.arraycopy(key, offset + shared, keys, at, suffix);
        keysBytes = at + suffix;
        if (restart) {
            keyPlaces[2 * restarts - 2] = at;
            keyPlaces[2 * restarts - 1] = keysBytes;
        }
        entries++;
    }

    private void beginRestart() {
        if (2 * restarts == starts.length) {
            starts = Arrays.copyOf(starts, 2 * starts.length);
            keyPlaces = Arrays.copyOf(keyPlaces, 2 * keyPlaces.length);
        }
        starts[2 * restarts] = keysBytes;
        starts[2 * restarts + 1] = valuesBytes;
        restarts++;
    }

    private void reserveKey(int suffix) {
        int needed = keysBytes + suffix + 3 * Varint.MAX_BYTES;
        if (needed > keys.length) {
            keys = Arrays.copyOf(keys, Math.max(needed, 2 * keys.length));
        }
    }
}
