package kvstore.simple.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;

/** Entries and files for tests on a simulated disk. */
public final class Fixtures {
    public static final Path DATA = Path.of("/data");

    private static final int MAX_REPEATS = 100;

    private Fixtures() {}

    public static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    public static KeyValue put(String key, String value) {
        return new KeyValue(bytes(key), bytes(value));
    }

    public static KeyValue tombstone(String key) {
        return new KeyValue(bytes(key), null);
    }

    /** Returns the puts of a map, and tombstones of some other keys between them, in key order. */
    public static List<KeyValue> withTombstones(Map<byte[], byte[]> puts) {
        NavigableMap<byte[], KeyValue> entries = new TreeMap<>(Bytes::compare);
        puts.forEach((key, value) -> {
            entries.put(key, new KeyValue(key, value));
            byte[] deleted = {key[0], 1};
            entries.putIfAbsent(deleted, new KeyValue(deleted, null));
        });
        return List.copyOf(entries.values());
    }

    /** Like {@link EntryIterator#toList}, but fails if one key is returned over and over, which would fill the heap. */
    public static List<KeyValue> drain(EntryIterator iterator) throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        int repeats = 0;
        for (KeyValue entry = iterator.next(); entry != null; entry = iterator.next()) {
            boolean isRepeat = !entries.isEmpty()
                    && Arrays.equals(entry.key(), entries.getLast().key());
            repeats = isRepeat ? repeats + 1 : 0;
            if (repeats == MAX_REPEATS) {
                throw new AssertionError(
                        "the iterator does not advance; next() must move past the entry that it returns,"
                                + " and return null at the end: repeated=" + entry);
            }
            entries.add(entry);
        }
        return entries;
    }

    /** Opens and locks {@link #DATA}. */
    public static DataDirectory directory(SimulatedDisk disk) {
        try {
            return DataDirectory.open(DATA, "test", disk, directory -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates or replaces a file of {@link #DATA}, and returns its path. */
    public static Path write(SimulatedDisk disk, String name, byte[] contents) throws IOException {
        disk.createDirectories(DATA);
        DataDirectory.publish(DATA, disk, name, file -> Bytes.append(file, contents));
        return DATA.resolve(name);
    }

    /** Returns a copy in which one bit of a byte is flipped. */
    public static byte[] flipped(byte[] bytes, int offset) {
        byte[] copy = bytes.clone();
        copy[offset] ^= (byte) (1 << (offset % Byte.SIZE));
        return copy;
    }
}
