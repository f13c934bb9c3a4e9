package kvstore.table;

/**
 * The bytes of a table of format 2 or 3. All integers are little-endian and unsigned; varints are those of {@link
 * kvstore.codec.Varint}; keys ascend strictly, as unsigned bytes.
 *
 * <pre>
 * format 2    = block*, filter, index, properties, footer
 * format 3    = group*, directory, index, properties, footer
 * group       = block*, partition*, page*
 *             partition: the index of consecutive blocks; page: bits of the group's filter
 *
 * block       [content, maybe compressed][raw_bytes u32][compression u8][crc32c u32]
 *             raw_bytes: the uncompressed length of the content
 *             crc32c: of all preceding bytes of the block, followed by its file offset as [offset u64]
 * content     [entries u32][restarts u32][common u32][keys_bytes u32]
 *             [head: 8 bytes]* [key_start u32, value_start u32]* keys values
 *             heads and starts: one for each restart
 * keys        for each entry [shared varint][suffix_len varint][tag varint][suffix]
 *             tag 0: a tombstone; otherwise the length of the value plus 1
 * values      the values, concatenated
 * filter      what {@code kvstore.filter} writes; empty for a table without one
 * index       for each block [shared varint][suffix_len varint][suffix][block_bytes varint]
 *             after the directory: for each partition, with the size of all its blocks
 * directory   [groups u32]
 *             for each group [partitions u32][pages u32][page_bytes u32][probes u32]
 *             for each partition [blocks u32][index_bytes u32][index_crc u32]
 *             for each page [page_crc u32]
 * properties  see {@link TableProperties}
 * footer      [filter_offset u64][index_offset u64][properties_offset u64]
 *             [filter_crc u32][index_crc u32][properties_crc u32]
 *             [version u32][crc32c u32][magic u32]
 *             crc32c: of the footer without itself
 *             in format 3, filter_offset and filter_crc describe the directory
 * </pre>
 *
 * <p>The entry at a <em>restart</em> point stores its complete key, so a search can start there. Its head is the
 * eight key bytes after the {@code common} prefix that all keys of the block share, zero-padded if the key is shorter.
 */
final class TableFormat {
    /** The ASCII letters {@code KVT2} in file order. */
    static final int MAGIC = 0x3254564B;

    /** The version of a table whose index and filter are each in one piece. */
    static final int WHOLE_VERSION = 2;

    static final int PARTITIONED_VERSION = 3;

    /** The writer ends a partition after this many blocks, or once their content has {@link #PARTITION_BYTES}. */
    static final int PARTITION_BLOCKS = 128;

    /** With the largest possible block added, a partition must still be within the readers' limit for one block. */
    static final int PARTITION_BYTES = 1 << 20;

    /** The maximum size of a page of the filter. */
    static final int PAGE_BYTES = 4 << 10;

    /** The offset of the first group's record in the directory. */
    static final int DIRECTORY_GROUPS = Integer.BYTES;

    /** Field offsets in a group's record. */
    static final int GROUP_PARTITIONS = 0;

    static final int GROUP_PAGES = GROUP_PARTITIONS + Integer.BYTES;
    static final int GROUP_PAGE_BYTES = GROUP_PAGES + Integer.BYTES;
    static final int GROUP_PROBES = GROUP_PAGE_BYTES + Integer.BYTES;
    static final int GROUP_BYTES = GROUP_PROBES + Integer.BYTES;

    /** Field offsets in a partition's record. */
    static final int RECORD_BLOCKS = 0;

    static final int RECORD_INDEX_BYTES = RECORD_BLOCKS + Integer.BYTES;
    static final int RECORD_CHECKSUM = RECORD_INDEX_BYTES + Integer.BYTES;
    static final int RECORD_BYTES = RECORD_CHECKSUM + Integer.BYTES;

    static final int CHECKSUM_BYTES = Integer.BYTES;

    /** Field offsets in the trailer that follows a block's content. */
    static final int TRAILER_RAW_BYTES = 0;

    static final int TRAILER_COMPRESSION = TRAILER_RAW_BYTES + Integer.BYTES;
    static final int TRAILER_CHECKSUM = TRAILER_COMPRESSION + 1;
    static final int TRAILER_BYTES = TRAILER_CHECKSUM + CHECKSUM_BYTES;

    /** Field offsets in the header of a block's content. */
    static final int BLOCK_ENTRIES = 0;

    static final int BLOCK_RESTARTS = BLOCK_ENTRIES + Integer.BYTES;
    static final int BLOCK_COMMON = BLOCK_RESTARTS + Integer.BYTES;
    static final int BLOCK_KEYS_BYTES = BLOCK_COMMON + Integer.BYTES;
    static final int BLOCK_HEADS = BLOCK_KEYS_BYTES + Integer.BYTES;

    static final int HEAD_BYTES = Long.BYTES;
    static final int START_BYTES = 2 * Integer.BYTES;

    /** The overhead of a restart point, in addition to its entry. */
    static final int RESTART_BYTES = HEAD_BYTES + START_BYTES;

    /** Three one-byte varints and one key byte. */
    static final int MIN_KEY_ENTRY_BYTES = 4;

    /** A block holds either a single value of up to 64 MiB, or little more than 1 MiB. */
    static final int MAX_CONTENT_BYTES = 66 << 20;

    static final int MIN_CONTENT_BYTES = BLOCK_HEADS + RESTART_BYTES + MIN_KEY_ENTRY_BYTES;

    /** Field offsets in the footer. */
    static final int FOOTER_FILTER_OFFSET = 0;

    static final int FOOTER_INDEX_OFFSET = FOOTER_FILTER_OFFSET + Long.BYTES;
    static final int FOOTER_PROPERTIES_OFFSET = FOOTER_INDEX_OFFSET + Long.BYTES;
    static final int FOOTER_FILTER_CHECKSUM = FOOTER_PROPERTIES_OFFSET + Long.BYTES;
    static final int FOOTER_INDEX_CHECKSUM = FOOTER_FILTER_CHECKSUM + CHECKSUM_BYTES;
    static final int FOOTER_PROPERTIES_CHECKSUM = FOOTER_INDEX_CHECKSUM + CHECKSUM_BYTES;
    static final int FOOTER_VERSION = FOOTER_PROPERTIES_CHECKSUM + CHECKSUM_BYTES;
    static final int FOOTER_CHECKSUM = FOOTER_VERSION + Integer.BYTES;
    static final int FOOTER_MAGIC = FOOTER_CHECKSUM + CHECKSUM_BYTES;
    static final int FOOTER_BYTES = FOOTER_MAGIC + Integer.BYTES;

    /**
     * The maximum array length. A filter, an index, the directory and the properties are each read into a single array.
     */
    static final int MAX_SECTION_BYTES = Integer.MAX_VALUE - 8;

    private TableFormat() {}

    /** Returns the length of the block header and restart arrays, which precede the keys. */
    static int keysOffset(int restarts) {
        return BLOCK_HEADS + restarts * RESTART_BYTES;
    }
}
