package kvstore.codec;

import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * CRC-32C (Castagnoli), the checksum used in all files. The JDK computes it with a dedicated CPU instruction.
 *
 * <p><b>Threads.</b> Not thread-safe. Reuse an instance when computing many checksums.
 */
public final class Crc32c {
    private final CRC32C crc = new CRC32C();

    /** Returns the checksum of an array slice. */
    public int of(byte[] bytes, int offset, int length) {
        crc.reset();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Returns the checksum of the concatenation of two array slices. */
    public int of(byte[] first, int firstOffset, int firstLength, byte[] second, int secondOffset, int secondLength) {
        crc.reset();
        crc.update(first, firstOffset, firstLength);
        crc.update(second, secondOffset, secondLength);
        return (int) crc.getValue();
    }

    /** Starts a new incremental checksum. */
    public void reset() {
        crc.reset();
    }

    public void update(byte[] bytes, int offset, int length) {
        crc.update(bytes, offset, length);
    }

    /** Returns the checksum of the bytes passed to {@link #update} since the last {@link #reset}. */
    public int value() {
        return (int) crc.getValue();
    }

    /** Formats a checksum for messages, such as {@code 0x1A2B3C4D}. */
    public static String toString(int checksum) {
        return "0x" + HexFormat.of().withUpperCase().toHexDigits(checksum);
    }
}
