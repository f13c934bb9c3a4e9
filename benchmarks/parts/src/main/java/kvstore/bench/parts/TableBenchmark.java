package kvstore.bench.parts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import kvstore.Compression;
import kvstore.KeyRange;
import kvstore.TableOptions;
import kvstore.base.FileTree;
import kvstore.codec.Crc32c;
import kvstore.io.AppendFile;
import kvstore.io.RealDisk;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.SortedTable;
import kvstore.sstable.SsTable;
import kvstore.sstable.SsTableWriter;
import kvstore.table.BlockCache;
import kvstore.table.BlockTable;
import kvstore.table.BlockTableWriter;
import kvstore.table.ReadCounters;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Operations on a table of 500,000 entries, and the primitives that its reads use. One scan or write operation covers
 * the whole table.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TableBenchmark {
    static final int ENTRIES = 500_000;

    private static final byte[] VALUE = new byte[100];

    private final byte[] chunk = new byte[4096];
    private final Crc32c crc = new Crc32c();
    private final byte[][] keys = RandomKeys.shuffled(ENTRIES);

    /** A table with the same entries in either format. */
    @State(Scope.Benchmark)
    @BenchmarkMode(Mode.AverageTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public abstract static class Filled {
        final byte[][] shuffled = RandomKeys.shuffled(ENTRIES);
        final byte[][] missing = RandomKeys.after(shuffled);
        final byte[][] sorted = shuffled.clone();
        private Path directory = Path.of("");

        @SuppressWarnings("NullAway.Init") // set up by JMH
        private SortedTable table;

        abstract void write(AppendFile file) throws IOException;

        abstract SortedTable open(Path path) throws IOException;

        @Setup
        public void create() throws IOException {
            directory =
                    Files.createTempDirectory(Path.of(System.getProperty("kvstore.bench.directory", ".")), "table-");
            Arrays.sort(sorted, Arrays::compareUnsigned);
            table = open(write("table"));
        }

        Path write(String name) throws IOException {
            Path path = directory.resolve(name);
            Files.deleteIfExists(path);
            try (AppendFile file = RealDisk.instance().create(path)) {
                write(file);
            }
            return path;
        }

        @TearDown
        public void delete() throws IOException {
            table.close();
            FileTree.delete(directory);
        }

        byte @Nullable [] getAny(byte[][] keys) throws IOException {
            return table.get(keys[ThreadLocalRandom.current().nextInt(ENTRIES)]);
        }

        void scan(Blackhole blackhole) throws IOException {
            try (EntryCursor cursor = table.ascending(KeyRange.all())) {
                while (cursor.next()) {
                    blackhole.consume(cursor.valueArray()[cursor.valueOffset()]);
                }
            }
        }
    }

    public static class OfSsTable extends Filled {
        @Override
        void write(AppendFile file) throws IOException {
            SsTableWriter writer = new SsTableWriter(file);
            for (byte[] key : sorted) {
                writer.add(key, 0, key.length, VALUE, 0, VALUE.length);
            }
            writer.finish();
        }

        @Override
        SortedTable open(Path path) throws IOException {
            return SsTable.open(RealDisk.instance(), path);
        }

        @Benchmark
        public byte @Nullable [] tableGet() throws IOException {
            return getAny(shuffled);
        }

        @Benchmark
        public byte @Nullable [] tableGetMissing() throws IOException {
            return getAny(missing);
        }

        @Benchmark
        public void tableScan(Blackhole blackhole) throws IOException {
            scan(blackhole);
        }

        @Benchmark
        public void tableWrite() throws IOException {
            write("written");
        }
    }

    /** The table has no compression, a Bloom filter, and a cache that holds all of it. */
    public static class OfBlockTable extends Filled {
        @Override
        void write(AppendFile file) throws IOException {
            var writer = new BlockTableWriter(file, TableOptions.DEFAULTS.withCompression(Compression.NONE), ENTRIES);
            for (byte[] key : sorted) {
                writer.add(key, 0, key.length, VALUE, 0, VALUE.length);
            }
            writer.finish();
        }

        @Override
        SortedTable open(Path path) throws IOException {
            return BlockTable.open(RealDisk.instance(), path, new BlockCache(256 << 20), new ReadCounters());
        }

        @Benchmark
        public byte @Nullable [] blockTableGet() throws IOException {
            return getAny(shuffled);
        }

        @Benchmark
        public byte @Nullable [] blockTableGetMissing() throws IOException {
            return getAny(missing);
        }

        @Benchmark
        public void blockTableScan(Blackhole blackhole) throws IOException {
            scan(blackhole);
        }

        @Benchmark
        public void blockTableWrite() throws IOException {
            write("written");
        }
    }

    @Benchmark
    public int checksumOf4KiB() {
        return crc.of(chunk, 0, chunk.length);
    }

    @Benchmark
    public int checksumOf128Bytes() {
        return crc.of(chunk, 0, 128);
    }

    @Benchmark
    public int comparisonOfTwoKeys() {
        return Arrays.compareUnsigned(keys[0], keys[1]);
    }
}
