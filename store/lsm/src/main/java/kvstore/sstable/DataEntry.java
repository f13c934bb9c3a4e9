package kvstore.sstable;

import java.nio.file.Path;
import java.util.Arrays;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.codec.LittleEndian;

/**
 * A reusable parser for data block entries. It holds the offsets of one entry's key and value in an array, so that a
 * scan allocates nothing.
 */
final class DataEntry {
    /** Returned by {@link #parse} for an invalid entry. */
    static final int MALFORMED = -1;

    private int keyOffset;
    private int keyLength;
    private int valueOffset;
    private int valueLength;

    /**
     * Parses as much of an entry as the array contains.
     *
     * @param available the number of bytes that may be read from {@code at} on
     * @param room the maximum size of the entry in the file; larger lengths are rejected
     * @return the size of the entry, or {@link #MALFORMED}. A size above {@code available} may be only a lower bound,
     *     and the caller must retry with at least that many bytes
     */
    int parse(byte[] bytes, int at, int available, long room) {
        keyLength = 0;
        valueLength = 0;
        if (room < SsTableFormat.MIN_ENTRY_BYTES) {
            return MALFORMED;
        }
        if (available < SsTableFormat.LENGTH_BYTES) {
            return SsTableFormat.MIN_ENTRY_BYTES;
        }
        keyLength = LittleEndian.getInt(bytes, at);
        keyOffset = at + SsTableFormat.LENGTH_BYTES;
        if (!keyLengthFits(room)) {
            return MALFORMED;
        }
        int withoutValue = SsTableFormat.ENTRY_OVERHEAD_BYTES + keyLength;
        if (available < withoutValue) {
            return withoutValue;
        }
        valueLength = LittleEndian.getInt(bytes, keyOffset + keyLength);
        valueOffset = at + withoutValue;
        if (valueLength == SsTableFormat.TOMBSTONE) {
            return withoutValue;
        }
        if (valueLength < 0 || valueLength > Limits.MAX_VALUE_BYTES || valueLength > room - withoutValue) {
            return MALFORMED;
        }
        return withoutValue + valueLength;
    }

    int keyOffset() {
        return keyOffset;
    }

    int keyLength() {
        return keyLength;
    }

    boolean isTombstone() {
        return valueLength == SsTableFormat.TOMBSTONE;
    }

    int valueOffset() {
        return valueOffset;
    }

    /** Returns the length of the value, or 0 for a tombstone. */
    int valueLength() {
        return Math.max(valueLength, 0);
    }

    /** Compares the entry's key with another key. {@code bytes} must be the array that the entry was parsed from. */
    int compareKey(byte[] bytes, byte[] key) {
        return Arrays.compareUnsigned(bytes, keyOffset, keyOffset + keyLength, key, 0, key.length);
    }

    /** Returns an exception that describes why {@link #parse} returned {@link #MALFORMED}. */
    CorruptionException damage(Path file, long offset, long room) {
        if (room < SsTableFormat.MIN_ENTRY_BYTES) {
            return new CorruptionException(
                    file,
                    offset,
                    "an entry, which has at least " + SsTableFormat.MIN_ENTRY_BYTES + " bytes",
                    room + " bytes");
        }
        if (!keyLengthFits(room)) {
            long most = Math.min(Limits.MAX_KEY_BYTES, room - SsTableFormat.ENTRY_OVERHEAD_BYTES);
            return new CorruptionException(
                    file, offset, "a key length of 1 to " + most, Integer.toUnsignedString(keyLength));
        }
        long most = Math.min(Limits.MAX_VALUE_BYTES, room - SsTableFormat.ENTRY_OVERHEAD_BYTES - keyLength);
        return new CorruptionException(
                file,
                offset + SsTableFormat.LENGTH_BYTES + keyLength,
                "a value length of 0 to " + most + ", or a tombstone",
                Integer.toUnsignedString(valueLength));
    }

    private boolean keyLengthFits(long room) {
        return keyLength > 0
                && keyLength <= Limits.MAX_KEY_BYTES
                && keyLength <= room - SsTableFormat.ENTRY_OVERHEAD_BYTES;
    }
}
