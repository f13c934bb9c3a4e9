package kvstore.bench.parts;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.workload.Values;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/** The input of the weeks' benchmarks: entries with keys of 16 bytes and half compressible values of 100 bytes. */
public final class WeekData {
    /** The size of a full memtable or table. */
    public static final int ENTRIES = 100_000;

    /** The size of a structure that fits in the processor's cache. */
    public static final int FEW_ENTRIES = 1_000;

    private static final int LOOKUPS = 1 << 17;

    private final List<KeyValue> entries;

    /** Copies of random keys, allocated in the order of use, so that fetching the next one is not a cache miss. */
    private final byte[][] present;

    private final byte[][] missing;
    private int lookups;

    /** Creates distinct entries in a fixed random order. */
    public WeekData(int count) {
        byte[][] keys = RandomKeys.shuffled(count);
        Values values = new Values(100, 1, 50);
        entries = IntStream.range(0, count)
                .mapToObj(i -> new KeyValue(keys[i], values.get(i).clone()))
                .toList();
        present = new SplittableRandom(1)
                .ints(LOOKUPS, 0, count)
                .mapToObj(i -> keys[i].clone())
                .toArray(byte[][]::new);
        missing = RandomKeys.after(present);
    }

    public List<KeyValue> shuffled() {
        return entries;
    }

    public List<KeyValue> sorted() {
        return entries.stream()
                .sorted(Comparator.comparing(KeyValue::key, Bytes::compare))
                .toList();
    }

    /** Returns the key of a random entry. */
    public byte[] nextKey() {
        return present[lookups++ & (LOOKUPS - 1)];
    }

    /** Returns a random key that sorts between two entries. */
    public byte[] nextMissingKey() {
        return missing[lookups++ & (LOOKUPS - 1)];
    }

    /** A get of the structure under test. */
    @FunctionalInterface
    public interface Lookup {
        @Nullable
        KeyValue get(byte[] key) throws IOException;
    }

    /** Throws unless a structure returns every entry, because the speed of a wrong solution means nothing. */
    public void requireAllIn(String structure, Lookup lookup) throws IOException {
        for (KeyValue entry : entries) {
            KeyValue found = lookup.get(entry.key());
            if (!entry.equals(found)) {
                throw new IllegalStateException(structure + " returned " + found + " instead of " + entry);
            }
        }
    }

    /** An empty data directory, which is deleted on close. */
    public record Scratch(ScratchDirectory parent, DataDirectory directory) implements Closeable {
        public static Scratch create() throws IOException {
            ScratchDirectory parent =
                    ScratchDirectory.in(Path.of(System.getProperty("kvstore.bench.directory", ".")), "week");
            return new Scratch(parent, DataDirectory.open(parent.path(), "benchmark", RealDisk.instance(), _ -> {}));
        }

        @Override
        public void close() throws IOException {
            try (parent) {
                directory.close();
            }
        }
    }
}
