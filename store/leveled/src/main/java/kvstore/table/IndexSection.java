package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.codec.Printable;
import kvstore.codec.Varint;

/** Decodes and validates an on-disk index, one entry at a time. A top-level index has partitions for blocks. */
final class IndexSection {
    /** The minimum on-disk size of a block. */
    private static final int MIN_BLOCK_BYTES = TableFormat.TRAILER_BYTES + 1;

    private static final int MAX_BLOCK_BYTES = TableFormat.MAX_CONTENT_BYTES + TableFormat.TRAILER_BYTES;

    private final Path path;
    private final long fileOffset;
    private final byte[] bytes;
    private final long dataEnd;
    private int at;
    private int blocks;
    private byte[] separator = new byte[64];
    private int separatorLength;
    private long blockOffset;
    private int storedBytes;

    /**
     * @param fileOffset the file offset of the index
     * @param dataStart the file offset of the first block
     * @param dataEnd the file offset at which the last block ends
     */
    IndexSection(Path path, long fileOffset, byte[] bytes, long dataStart, long dataEnd) {
        this.path = path;
        this.fileOffset = fileOffset;
        this.bytes = bytes;
        this.blockOffset = dataStart;
        this.dataEnd = dataEnd;
    }

    static IndexSection of(Path path, PartitionHandle partition, byte[] bytes) {
        return new IndexSection(path, partition.offset(), bytes, partition.blocksOffset(), partition.blocksEnd());
    }

    /**
     * Decodes the whole index into its in-memory form.
     *
     * @param source the file offset at which the number of blocks is stated
     */
    BlockIndex load(int promised, long source) throws IOException {
        if (promised > bytes.length / 3) {
            throw new CorruptionException(
                    path,
                    source,
                    "at most " + bytes.length / 3 + " blocks, for which there is room in the index",
                    promised + " blocks");
        }
        BlockIndex.Builder builder = new BlockIndex.Builder(promised, blockOffset);
        while (blocks < promised && next()) {
            builder.add(separator, separatorLength, storedBytes);
        }
        checkEnd(promised);
        return builder.build();
    }

    /** Advances to the entry of the next block. Returns false at the end. */
    boolean next() throws CorruptionException {
        if (at == bytes.length) {
            return false;
        }
        blockOffset += storedBytes;
        int shared = number(separatorLength, "shared bytes");
        int suffix = suffix(Limits.MAX_KEY_BYTES - shared);
        checkOrder(shared, suffix);
        if (separator.length < shared + suffix) {
            separator = Arrays.copyOf(separator, 2 * (shared + suffix));
        }
        System.arraycopy(bytes, at, separator, shared, suffix);
        separatorLength = shared + suffix;
        at += suffix;
        int start = at;
        storedBytes = number((int) Math.min(MAX_BLOCK_BYTES, dataEnd - blockOffset), "bytes of a block");
        if (storedBytes < MIN_BLOCK_BYTES) {
            throw new CorruptionException(
                    path,
                    fileOffset + start,
                    "a block of at least " + MIN_BLOCK_BYTES + " bytes",
                    storedBytes + " bytes");
        }
        blocks++;
        return true;
    }

    /** Returns the file offset of the current block. */
    long blockOffset() {
        return blockOffset;
    }

    /** Returns the on-disk size of the current block. */
    int storedBytes() {
        return storedBytes;
    }

    /** Returns the offset of the next entry within the section, or the section length at the end. */
    int offset() {
        return at;
    }

    private void checkEnd(int promised) throws CorruptionException {
        if (blocks != promised || at != bytes.length || blockOffset + storedBytes != dataEnd) {
            throw new CorruptionException(
                    path,
                    fileOffset + at,
                    "the end of the index, after " + promised + " blocks of " + dataEnd + " bytes",
                    blocks + " blocks of " + (blockOffset + storedBytes) + " bytes, and " + (bytes.length - at)
                            + " bytes of index after them");
        }
    }

    private int number(int most, String what) throws CorruptionException {
        if (at < bytes.length && bytes[at] >= 0 && bytes[at] <= most) {
            return bytes[at++]; // one-byte fast path; this code is still interpreted during the first open
        }
        int value = Varint.get(bytes, at, bytes.length);
        if (value < 0 || value > most) {
            throw new CorruptionException(
                    path,
                    fileOffset + at,
                    "0 to " + most + " " + what,
                    value < 0 ? "no such number" : Integer.toString(value));
        }
        at += Varint.size(value);
        return value;
    }

    /** Reads the length of a separator's suffix, and checks that the suffix fits in the section. */
    private int suffix(int most) throws CorruptionException {
        int start = at;
        int suffix = number(most, "more bytes of a separator");
        if (suffix > bytes.length - at) {
            throw new CorruptionException(
                    path,
                    fileOffset + start,
                    "0 to " + (bytes.length - at) + " more bytes of a separator",
                    Integer.toString(suffix));
        }
        return suffix;
    }

    private void checkOrder(int shared, int suffix) throws CorruptionException {
        boolean first = blocks == 0;
        boolean ascends =
                suffix > 0 && (shared == separatorLength || Byte.compareUnsigned(bytes[at], separator[shared]) > 0);
        if (first ? suffix != 0 : !ascends) {
            throw new CorruptionException(
                    path,
                    fileOffset + at,
                    first ? "an empty separator, since it is the first" : "a separator above the one before",
                    Printable.of(bytes, at, suffix) + " after " + shared + " bytes of "
                            + Printable.of(separator, 0, separatorLength));
        }
    }
}
