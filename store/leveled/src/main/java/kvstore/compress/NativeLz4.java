package kvstore.compress;

import java.util.zip.DataFormatException;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.jspecify.annotations.Nullable;

/** LZ4's native library. Only this class refers to lz4-java, which may be absent. */
record NativeLz4(LZ4Compressor compressor, LZ4SafeDecompressor decompressor) {
    /** Returns {@code null} unless native access is enabled; Java would otherwise print a warning, or deny it. */
    static @Nullable NativeLz4 loadIfAllowed() {
        if (!LZ4Factory.class.getModule().isNativeAccessEnabled()) {
            return null;
        }
        LZ4Factory factory = LZ4Factory.fastestInstance();
        // The safe decompressor checks the input length. The fast one trusts the input and may read past its end.
        return new NativeLz4(factory.fastCompressor(), factory.safeDecompressor());
    }

    int compress(byte[] source, int offset, int length, byte[] target, int targetOffset, int maxLength) {
        return compressor.compress(source, offset, length, target, targetOffset, maxLength);
    }

    int decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int maxLength)
            throws DataFormatException {
        try {
            return decompressor.decompress(source, offset, length, target, targetOffset, maxLength);
        } catch (LZ4Exception e) {
            throw BlockErrors.because(e);
        }
    }
}
