package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import kvstore.simple.server.Command;
import kvstore.simple.server.Resp;

/**
 * The format of a backup:
 *
 * <pre>
 * simple backup 1\n       the header
 * SET key value           for each key, in the Redis protocol
 * crc32c 0x1A2B3C4D\n     the trailer: a checksum of all bytes before it
 * </pre>
 */
public final class BackupFile {
    private static final byte[] HEADER = "simple backup 1\n".getBytes(US_ASCII);
    private static final int TRAILER_BYTES = 18;

    private BackupFile() {}

    /** Returns an empty map that is ordered like a store. */
    public static NavigableMap<byte[], byte[]> newPairs() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    public static byte[] encode(NavigableMap<byte[], byte[]> pairs) throws IOException {
        // exercise week10/simple-backup
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(HEADER);
        for (Map.Entry<byte[], byte[]> pair : pairs.entrySet()) {
            Resp.writeCommand(out, Command.of("SET", pair.getKey(), pair.getValue()));
        }
        out.write(trailer(out.toByteArray(), out.size()));
        return out.toByteArray();
        // exercise ends
    }

    /** Returns the pairs of a backup. Throws {@link #invalid} unless its header and its trailer are both right. */
    public static NavigableMap<byte[], byte[]> decode(byte[] file) throws IOException {
        // exercise week10/simple-backup
        int end = file.length - TRAILER_BYTES;
        if (end < HEADER.length
                || !Arrays.equals(Arrays.copyOf(file, HEADER.length), HEADER)
                || !Arrays.equals(Arrays.copyOfRange(file, end, file.length), trailer(file, end))) {
            throw invalid();
        }
        NavigableMap<byte[], byte[]> pairs = newPairs();
        InputStream in = new ByteArrayInputStream(file, HEADER.length, end - HEADER.length);
        for (Command set = Resp.readCommand(in); set != null; set = Resp.readCommand(in)) {
            pairs.put(set.bytes(1), set.bytes(2));
        }
        return pairs;
        // exercise ends
    }

    /** Returns the trailer for the first {@code length} bytes of a file. */
    static byte[] trailer(byte[] file, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(file, 0, length);
        return String.format(Locale.ROOT, "crc32c 0x%08X\n", checksum.getValue())
                .getBytes(US_ASCII);
    }

    static IOException invalid() {
        return new IOException("the backup is truncated, corrupt or of another format; nothing was changed");
    }
}
