package kvstore.compress;

import java.util.zip.DataFormatException;
import kvstore.Compression;
import org.jspecify.annotations.Nullable;

/** The LZ4 block format. Uses the native library if the JVM allows that, and otherwise {@link JavaLz4}. */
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
        NativeLz4 library = Library.NATIVE;
        return library == null
                ? JavaLz4.compress(source, offset, length, target, targetOffset)
                : library.compress(source, offset, length, target, targetOffset, maxCompressedBytes(length));
    }

    @Override
    public void decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int rawLength)
            throws DataFormatException {
        NativeLz4 library = Library.NATIVE;
        int found = library == null
                ? JavaLz4.decompress(source, offset, length, target, targetOffset, rawLength)
                : library.decompress(source, offset, length, target, targetOffset, rawLength);
        if (found != rawLength) {
            throw BlockErrors.wrongLength(found, rawLength);
        }
    }

    /** Lazy holder, initialized when the first block is processed. */
    private static final class Library {
        static final @Nullable NativeLz4 NATIVE = find();

        private static @Nullable NativeLz4 find() {
            try {
                return NativeLz4.loadIfAllowed();
            } catch (NoClassDefFoundError | IllegalAccessError absent) {
                return null; // the module org.lz4.java is optional
            }
        }
    }
}
