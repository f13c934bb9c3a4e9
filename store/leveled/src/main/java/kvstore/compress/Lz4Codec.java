package kvstore.compress;

import java.util.zip.DataFormatException;
import kvstore.Compression;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * The LZ4 block format with the fast compressor. Works on every platform, because the library falls back to a pure Java
 * implementation if it has no native one.
 */
final class Lz4Codec implements BlockCodec {
    static final int ID = 1;
    static final Lz4Codec INSTANCE = new Lz4Codec();

    private Lz4Codec() {}

    @Override
    public byte id() {
        return ID;
    }

    @Override
    public Compression compression() {
        return Compression.LZ4;
    }

    @Override
    public void load() {
        // Loading cannot fail, so it is deferred to the first block.
    }

    /** Computes LZ4's own bound without loading the library. */
    @Override
    public int maxCompressedBytes(int rawBytes) {
        return Math.addExact(rawBytes, rawBytes / 255 + 16);
    }

    @Override
    public int compress(byte[] source, int offset, int length, byte[] target, int targetOffset) {
        return Library.COMPRESSOR.compress(source, offset, length, target, targetOffset, maxCompressedBytes(length));
    }

    @Override
    public void decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int rawLength)
            throws DataFormatException {
        int found;
        try {
            // The safe decompressor checks the input length. The fast one trusts the input and may read past its end.
            found = Library.DECOMPRESSOR.decompress(source, offset, length, target, targetOffset, rawLength);
        } catch (LZ4Exception e) {
            throw BlockErrors.because(e);
        }
        if (found != rawLength) {
            throw BlockErrors.wrongLength(found, rawLength);
        }
    }

    /** Lazy holder, initialized when the first block is processed. */
    private static final class Library {
        static final LZ4Compressor COMPRESSOR = LZ4Factory.fastestInstance().fastCompressor();
        static final LZ4SafeDecompressor DECOMPRESSOR =
                LZ4Factory.fastestInstance().safeDecompressor();
    }
}
