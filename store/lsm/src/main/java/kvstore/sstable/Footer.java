package kvstore.sstable;

import kvstore.codec.LittleEndian;

/**
 * The footer fields of a table, which precede the magic number at the end of the file.
 *
 * @param indexOffset where the data block ends and the index block begins
 */
record Footer(long indexOffset, long entries) {
    void encode(byte[] bytes, int at) {
        LittleEndian.putLong(bytes, at + SsTableFormat.FOOTER_INDEX_OFFSET, indexOffset);
        LittleEndian.putInt(bytes, at + SsTableFormat.FOOTER_ENTRIES, (int) entries);
        LittleEndian.putInt(bytes, at + SsTableFormat.FOOTER_MAGIC, SsTableFormat.MAGIC);
    }

    /** Decodes the fields without checking the magic number. */
    static Footer decode(byte[] bytes, int at) {
        return new Footer(
                LittleEndian.getLong(bytes, at + SsTableFormat.FOOTER_INDEX_OFFSET),
                Integer.toUnsignedLong(LittleEndian.getInt(bytes, at + SsTableFormat.FOOTER_ENTRIES)));
    }

    static int magic(byte[] bytes, int at) {
        return LittleEndian.getInt(bytes, at + SsTableFormat.FOOTER_MAGIC);
    }
}
