package kvstore.table;

import kvstore.codec.LittleEndian;

/**
 * The verified on-disk bytes of a block, in a cursor's readahead buffer. Valid until the cursor advances.
 *
 * @param length the length of the stored content, which the trailer follows
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PackedBlock(byte[] bytes, int offset, int length) {
    /** Returns the length of the content when it is decompressed. */
    int rawBytes() {
        return LittleEndian.getInt(bytes, offset + length + TableFormat.TRAILER_RAW_BYTES);
    }

    byte codecId() {
        return bytes[offset + length + TableFormat.TRAILER_COMPRESSION];
    }
}
