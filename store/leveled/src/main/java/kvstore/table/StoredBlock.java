package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.base.LargeBuffers;
import kvstore.base.PerThread;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.compress.BlockCodec;

/**
 * Reads, verifies and decompresses blocks.
 *
 * <p>An in-memory block is its content followed by {@link TableFormat#TRAILER_BYTES} bytes of padding. An uncompressed
 * block can therefore be used in the array that it was read into, and the content length follows from the array length.
 *
 * <p><b>Threads.</b> Not thread-safe. {@link #ofThread} returns a per-thread instance.
 */
final class StoredBlock {
    private static final PerThread<StoredBlock> OF_THREAD = new PerThread<>(StoredBlock::new);

    /** Buffers larger than this are not retained for reuse. */
    private static final int KEPT_BYTES = 1 << 20;

    private static final byte NOT_COMPRESSED = BlockCodec.of(Compression.NONE).id();
    private static final byte[] NOTHING = new byte[0];

    private final Crc32c crc = new Crc32c();
    private final byte[] number = new byte[Long.BYTES];
    private byte[] scratch = NOTHING;
    private byte[] unpacked = NOTHING;
    private int contentBytes;

    static StoredBlock ofThread() {
        return OF_THREAD.get();
    }

    /**
     * Reads a block into a new array.
     *
     * @param rather the table's compression type; individual blocks may still be uncompressed
     */
    byte[] read(TableFile file, long offset, int stored, Compression rather) throws IOException {
        if (rather == Compression.NONE) {
            byte[] bytes = LargeBuffers.allocate(stored);
            file.readUnchecked(offset, bytes, 0, stored);
            check(file, offset, bytes, 0, stored);
            return isCompressed(bytes, stored) ? unpack(file, offset, bytes, 0, stored, NOTHING) : bytes;
        }
        byte[] packed = readPacked(file, offset, stored);
        if (isCompressed(packed, stored)) {
            return unpack(file, offset, packed, 0, stored, NOTHING);
        }
        return stored > KEPT_BYTES ? packed : Arrays.copyOf(packed, stored); // a smaller one may be the scratch buffer
    }

    /**
     * Reads a block into a reusable buffer, for one-time use.
     *
     * @return an array that starts with {@link #contentBytes} bytes of content, valid until the next block is read
     */
    byte[] readOnce(TableFile file, long offset, int stored) throws IOException {
        byte[] packed = readPacked(file, offset, stored);
        if (!isCompressed(packed, stored)) {
            contentBytes = stored - TableFormat.TRAILER_BYTES;
            return packed;
        }
        byte[] content = unpack(file, offset, packed, 0, stored, unpacked);
        unpacked = content.length <= KEPT_BYTES ? content : unpacked;
        return content;
    }

    private byte[] readPacked(TableFile file, long offset, int stored) throws IOException {
        byte[] bytes = stored <= scratch.length ? scratch : LargeBuffers.allocate(stored);
        file.readUnchecked(offset, bytes, 0, stored);
        check(file, offset, bytes, 0, stored);
        scratch = bytes.length <= KEPT_BYTES ? bytes : scratch;
        return bytes;
    }

    /** Returns whether the verified block that ends at {@code end} is compressed. */
    static boolean isCompressed(byte[] bytes, int end) {
        return bytes[end - TableFormat.TRAILER_BYTES + TableFormat.TRAILER_COMPRESSION] != NOT_COMPRESSED;
    }

    /**
     * Verifies the checksum of a stored block at position {@code at} of an array, and that its content size is
     * plausible.
     */
    void check(TableFile file, long offset, byte[] bytes, int at, int stored) throws IOException {
        int trailer = at + stored - TableFormat.TRAILER_BYTES;
        int checksum = LittleEndian.getInt(bytes, trailer + TableFormat.TRAILER_CHECKSUM);
        int computed = checksum(offset, bytes, at, stored);
        if (checksum != computed) {
            file.checkReadable();
            throw new CorruptionException(
                    file.path(),
                    offset,
                    "a block up to offset " + (offset + stored) + " with checksum " + Crc32c.toString(checksum),
                    "checksum " + Crc32c.toString(computed));
        }
        int raw = LittleEndian.getInt(bytes, trailer + TableFormat.TRAILER_RAW_BYTES);
        boolean compressed = isCompressed(bytes, at + stored);
        int content = stored - TableFormat.TRAILER_BYTES;
        if (compressed ? raw < content || raw > TableFormat.MAX_CONTENT_BYTES : raw != content) {
            throw new CorruptionException(
                    file.path(),
                    offset + content + TableFormat.TRAILER_RAW_BYTES,
                    content + (compressed ? " to " + TableFormat.MAX_CONTENT_BYTES : "") + " bytes of content",
                    Integer.toUnsignedString(raw));
        }
        if (!compressed) {
            BlockContent.check(file.path(), offset, bytes, at, trailer);
        }
    }

    /** Computes the expected checksum of a block, which also covers the block's file offset. */
    int checksum(long offset, byte[] bytes, int at, int stored) {
        crc.reset();
        crc.update(bytes, at, stored - TableFormat.CHECKSUM_BYTES);
        LittleEndian.putLong(number, 0, offset);
        crc.update(number, 0, Long.BYTES);
        return crc.value();
    }

    /**
     * Decompresses a verified block.
     *
     * @param target reused if it is large enough, in which case its length does not indicate the content length
     * @return {@code target}, or a new array with the exact length of an in-memory block
     */
    byte[] unpack(TableFile file, long offset, byte[] bytes, int at, int stored, byte[] target) throws IOException {
        int packed = stored - TableFormat.TRAILER_BYTES;
        long trailer = offset + packed;
        byte id = bytes[at + packed + TableFormat.TRAILER_COMPRESSION];
        BlockCodec codec = codec(id, file.path(), trailer + TableFormat.TRAILER_COMPRESSION);
        int raw = LittleEndian.getInt(bytes, at + packed + TableFormat.TRAILER_RAW_BYTES);
        int needed = raw + TableFormat.TRAILER_BYTES;
        byte[] content = target.length >= needed ? target : LargeBuffers.allocate(needed);
        try {
            codec.decompress(bytes, at, packed, content, 0, raw);
        } catch (DataFormatException e) {
            CorruptionException damage = new CorruptionException(
                    file.path(),
                    offset,
                    "a block compressed with " + codec.compression(),
                    String.valueOf(e.getMessage()));
            damage.initCause(e);
            throw damage;
        }
        BlockContent.check(file.path(), offset, content, 0, raw);
        contentBytes = raw;
        return content;
    }

    /** Returns the codec for an on-disk ID. {@code offset} is the file offset of the ID, for error reporting. */
    static BlockCodec codec(byte id, Path path, long offset) throws CorruptionException {
        BlockCodec codec = BlockCodec.withId(id);
        if (codec == null) {
            throw new CorruptionException(
                    path,
                    offset,
                    "a compression that is known, 0 (none) to 2 (Zstandard)",
                    "compression " + (id & 0xFF));
        }
        return codec;
    }

    /** Returns the content length of the block last processed by {@link #unpack} or {@link #readOnce}. */
    int contentBytes() {
        return contentBytes;
    }
}
