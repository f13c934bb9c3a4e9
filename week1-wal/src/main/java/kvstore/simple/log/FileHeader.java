package kvstore.simple.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.io.ReadFile;
import kvstore.simple.Bytes;

/**
 * The first 36 bytes of a log.
 *
 * <pre>
 * [magic u32][version u32][log number u64][first sequence u64][synced_to u64][checksum of all these u32]
 * </pre>
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
record FileHeader(long logNumber, long firstSequence) {
    static final int BYTES = 36;

    private static final int CHECKSUM_OFFSET = 32;
    private static final int MAGIC = 0x4C57564B; // "KVWL"
    private static final int VERSION = 1;

    byte[] encode() {
        ByteBuffer out = Bytes.allocate(BYTES).putInt(MAGIC).putInt(VERSION);
        out.putLong(logNumber).putLong(firstSequence).putLong(firstSequence - 1);
        return out.putInt(checksum(out.array())).array();
    }

    /** Reads the header. It is never torn, because a log gets its name only after an fsync. */
    static FileHeader read(ReadFile file, Path path) throws IOException {
        if (file.size() < BYTES) {
            throw new CorruptionException(path, 0, "a log header", file.size() + " bytes");
        }
        ByteBuffer in = Bytes.wrap(Bytes.read(file, 0, BYTES));
        if (in.getInt() != MAGIC || in.getInt(CHECKSUM_OFFSET) != checksum(in.array())) {
            throw new CorruptionException(path, 0, "a log header", "a wrong magic number or checksum");
        }
        int version = in.getInt();
        if (version != VERSION) {
            throw new UnsupportedFormatException(path, "log format", version, VERSION);
        }
        return new FileHeader(in.getLong(), in.getLong());
    }

    private static int checksum(byte[] header) {
        return Bytes.checksum(Arrays.copyOf(header, CHECKSUM_OFFSET));
    }
}
