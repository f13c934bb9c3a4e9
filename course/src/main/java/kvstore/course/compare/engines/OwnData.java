package kvstore.course.compare.engines;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import kvstore.Limits;
import kvstore.bench.workload.DataSet;

/**
 * The user's keys and values, which reach the measuring processes through a file. A key's first value is its own. Each
 * overwrite takes that of the following key, so that a stale read is noticed.
 */
public final class OwnData implements DataSet {
    private final byte[][] keys;
    private final byte[][] values;

    /**
     * Identifies the data in the results.
     *
     * @param name the user's file
     */
    public record Source(String name, long checksum) {}

    private OwnData(Map<byte[], byte[]> sorted) {
        this.keys = sorted.keySet().toArray(byte[][]::new);
        this.values = sorted.values().toArray(byte[][]::new);
    }

    /** Writes entries with distinct keys to a file for {@link #read}. */
    public static Source write(String name, List<Map.Entry<byte[], byte[]>> entries, Path file) throws IOException {
        CRC32C checksum = new CRC32C();
        try (DataOutputStream out = new DataOutputStream(
                new BufferedOutputStream(new CheckedOutputStream(Files.newOutputStream(file), checksum)))) {
            for (Map.Entry<byte[], byte[]> entry : entries) {
                for (byte[] bytes : List.of(entry.getKey(), entry.getValue())) {
                    out.writeInt(bytes.length);
                    out.write(bytes);
                }
            }
        }
        return new Source(name, checksum.getValue());
    }

    /** Reads the first entries of a file. */
    static OwnData read(Path file, int count) throws IOException {
        Map<byte[], byte[]> sorted = new TreeMap<>(Arrays::compareUnsigned);
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (int read = 0; read < count; read++) {
                sorted.put(in.readNBytes(in.readInt()), in.readNBytes(in.readInt()));
            }
        }
        return new OwnData(sorted);
    }

    @Override
    public byte[] key(long position, byte[] buffer) {
        return keys[(int) position];
    }

    @Override
    public byte[] keyAfter(long position, byte[] buffer) {
        byte[] key = keys[(int) position];
        do {
            // A key of the maximum length cannot grow, so the search continues from a prefix.
            key = Arrays.copyOf(key, key.length < Limits.MAX_KEY_BYTES ? key.length + 1 : key.length / 2);
        } while (Arrays.binarySearch(keys, key, Arrays::compareUnsigned) >= 0);
        return key;
    }

    @Override
    public byte[] value(long position, int version, byte[] buffer) {
        return value(position, version);
    }

    @Override
    public boolean isValue(long position, int version, byte[] value) {
        return Arrays.equals(value(position, version), value);
    }

    @Override
    public long bytes(long position, int version) {
        return (long) keys[(int) position].length + value(position, version).length;
    }

    private byte[] value(long position, int version) {
        return values[(int) ((position + version - 1) % values.length)];
    }
}
