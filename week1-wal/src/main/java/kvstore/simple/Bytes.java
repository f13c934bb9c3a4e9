package kvstore.simple;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;

/** The conventions of all files: unsigned key order, little-endian integers, and CRC32C checksums. */
public final class Bytes {
    /** Sorts before every key, so a scan from here returns all entries. */
    public static final byte[] EMPTY = {};

    private Bytes() {}

    /** Compares keys as unsigned bytes, so that 0x80 sorts after 0x7F. */
    public static int compare(byte[] left, byte[] right) {
        return Arrays.compareUnsigned(left, right);
    }

    /** Returns a new little-endian buffer. */
    public static ByteBuffer allocate(int length) {
        return wrap(new byte[length]);
    }

    /** Returns a little-endian view of an array. */
    public static ByteBuffer wrap(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the next {@code length} bytes of a buffer, and advances its position. */
    public static byte[] take(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    /** Reads exactly {@code length} bytes. Throws if the file is too short. */
    public static byte[] read(ReadFile file, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        file.read(offset, bytes, 0, length);
        return bytes;
    }

    /** Appends a whole array, without an fsync. */
    public static void append(AppendFile file, byte[] bytes) throws IOException {
        file.append(bytes, 0, bytes.length);
    }

    /** Returns the CRC32C of the concatenation of the arrays. */
    public static int checksum(byte[]... parts) {
        CRC32C crc = new CRC32C();
        for (byte[] part : parts) {
            crc.update(part);
        }
        return (int) crc.getValue();
    }
}
