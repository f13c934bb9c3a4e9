package kvstore.compress;

import java.util.zip.DataFormatException;
import kvstore.Compression;
import org.jspecify.annotations.Nullable;

/**
 * A block compression algorithm. All methods work on caller-supplied arrays and allocate nothing per block.
 *
 * <p><b>Format.</b> {@link #id} is stored in files and must never be reassigned to another codec. The caller must store
 * the compressed and uncompressed lengths of each block.
 *
 * <p><b>Threads.</b> Thread-safe. The native library is loaded by {@link #load} or on first use.
 */
public sealed interface BlockCodec permits StoredCodec, Lz4Codec, ZstdCodec {
    /** Returns the codec for a compression type. */
    static BlockCodec of(Compression compression) {
        return switch (compression) {
            case NONE -> StoredCodec.INSTANCE;
            case LZ4 -> Lz4Codec.INSTANCE;
            case ZSTD -> ZstdCodec.INSTANCE;
        };
    }

    /** Returns the codec with the given on-disk ID, or null if this version does not know the ID. */
    static @Nullable BlockCodec withId(int id) {
        return switch (id) {
            case StoredCodec.ID -> StoredCodec.INSTANCE;
            case Lz4Codec.ID -> Lz4Codec.INSTANCE;
            case ZstdCodec.ID -> ZstdCodec.INSTANCE;
            default -> null;
        };
    }

    /** Returns the ID that identifies this codec in files. */
    byte id();

    Compression compression();

    /**
     * Loads the library, so that a store can detect a failure before it accepts writes that need the codec. The first
     * call takes about 50 ms for a native library; later calls return immediately. A failed call may be retried.
     *
     * @throws CompressionUnavailableException if the library cannot be loaded on this machine
     */
    void load() throws CompressionUnavailableException;

    /** Returns the buffer size that {@link #compress} needs for a block of the given length. */
    int maxCompressedBytes(int rawBytes);

    /**
     * Compresses a block. Incompressible input may grow slightly.
     *
     * @param target must have {@link #maxCompressedBytes} bytes available from {@code targetOffset}. Bytes after the
     *     result may also be overwritten
     * @return the compressed length
     * @throws CompressionUnavailableException if the library cannot be loaded on this machine
     */
    int compress(byte[] source, int offset, int length, byte[] target, int targetOffset)
            throws CompressionUnavailableException;

    /**
     * Decompresses a block. Safe for arbitrary input: rejects anything that does not decompress to exactly {@code
     * rawLength} bytes, and never accesses bytes outside the given ranges.
     *
     * @param target receives the result at {@code targetOffset}; its contents are undefined after an exception
     * @throws DataFormatException if the input is not a valid compressed block of that length
     * @throws CompressionUnavailableException if the library cannot be loaded on this machine
     */
    void decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int rawLength)
            throws DataFormatException, CompressionUnavailableException;
}
