package kvstore.sstable;

/**
 * The layout of a sorted table, format 1. All integers are little-endian and unsigned. Keys are strictly ascending in
 * unsigned byte order.
 *
 * <pre>
 * file            = data block, index block, checksum block, footer
 *
 * data block      one entry for each key
 *                 [key_len u32][key][val_len u32][val]    val_len 0xFFFFFFFF: a tombstone, no value follows
 * index block     one entry for each data entry, in the same order
 *                 [key_len u32][key][offset u64]          of the data entry, from the start of the file
 * checksum block  [crc32c u32] for each 4096 bytes of data block and index block, the last of them maybe fewer
 *                 [chunk_size u32]                        4096
 *                 [crc32c u32]                            of the checksum block up to here, then the footer
 * footer          [index_offset u64][num_entries u32][magic u32]
 * </pre>
 *
 * <p>Every byte of the file is thus covered by a checksum, and reading part of the data block requires only the chunks
 * that contain it.
 */
final class SsTableFormat {
    /** The ASCII bytes {@code KVST} in the file. */
    static final int MAGIC = 0x5453564B;

    static final int CHUNK_BYTES = 4096;

    /** The maximum value of {@code num_entries}. */
    static final long MAX_ENTRIES = 0xFFFF_FFFFL;

    /** The {@code val_len} of a tombstone. */
    static final int TOMBSTONE = 0xFFFF_FFFF;

    static final int LENGTH_BYTES = Integer.BYTES;
    static final int OFFSET_BYTES = Long.BYTES;
    static final int CHECKSUM_BYTES = Integer.BYTES;

    /** The size of a data entry, excluding its key and value. */
    static final int ENTRY_OVERHEAD_BYTES = LENGTH_BYTES + LENGTH_BYTES;

    /** The size of an index entry, excluding its key. */
    static final int INDEX_OVERHEAD_BYTES = LENGTH_BYTES + OFFSET_BYTES;

    /** The size of the smallest entry, whose key is one byte long. */
    static final int MIN_ENTRY_BYTES = ENTRY_OVERHEAD_BYTES + 1;

    static final int MIN_INDEX_ENTRY_BYTES = INDEX_OVERHEAD_BYTES + 1;

    /** Offsets of the fields within the footer. */
    static final int FOOTER_INDEX_OFFSET = 0;

    static final int FOOTER_ENTRIES = FOOTER_INDEX_OFFSET + OFFSET_BYTES;
    static final int FOOTER_MAGIC = FOOTER_ENTRIES + Integer.BYTES;
    static final int FOOTER_BYTES = FOOTER_MAGIC + Integer.BYTES;

    /** Offsets of the fields within the fixed-size tail of the file. */
    static final int TAIL_CHUNK_SIZE = 0;

    static final int TAIL_CHECKSUM = TAIL_CHUNK_SIZE + Integer.BYTES;
    static final int TAIL_FOOTER = TAIL_CHECKSUM + CHECKSUM_BYTES;
    static final int TAIL_BYTES = TAIL_FOOTER + FOOTER_BYTES;

    private SsTableFormat() {}

    /**
     * Returns the combined size of the data and index blocks in a file of the given size. The file size alone
     * determines it, because each chunk adds one checksum.
     *
     * @return the size, or -1 if no table can have that file size
     */
    static long checkedBytes(long fileBytes) {
        long withChecksums = fileBytes - TAIL_BYTES;
        if (withChecksums < 0) {
            return -1;
        }
        long perChunk = CHUNK_BYTES + CHECKSUM_BYTES;
        long chunks = (withChecksums + perChunk - 1) / perChunk;
        long checked = withChecksums - chunks * CHECKSUM_BYTES;
        return chunks == chunks(checked) ? checked : -1;
    }

    /** Returns the number of chunks that the first {@code bytes} bytes of the file occupy. */
    static long chunks(long bytes) {
        return (bytes + CHUNK_BYTES - 1) / CHUNK_BYTES;
    }

    /** Rounds an offset down to a chunk boundary. */
    static long chunkStart(long offset) {
        return offset & -CHUNK_BYTES;
    }

    /** Rounds an offset up to a chunk boundary. */
    static long chunkEnd(long offset) {
        return chunkStart(offset + CHUNK_BYTES - 1);
    }
}
