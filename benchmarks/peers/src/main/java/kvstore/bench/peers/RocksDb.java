package kvstore.bench.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.Compression;
import kvstore.TableOptions;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/** Benchmark adapter for RocksDB through JNI. By default RocksDB has no Bloom filters. {@code kv compare} compiles this file by itself. */
public class RocksDb implements SubjectProvider {
    /** The memtable's arena block size: two huge pages, because smaller blocks get none. */
    private static final long ARENA_BLOCK_BYTES = 4 << 20;

    /** The memtable Bloom filter's size as a fraction of the memtable, matching {@code leveled}. */
    private static final double MEMTABLE_FILTER_RATIO = 1.0 / 64;

    private static final List<String> BACKGROUND_WORK =
            List.of("num-immutable-mem-table", "num-running-flushes", "compaction-pending", "num-running-compactions");

    private final boolean filtered;

    /** Creates the provider without Bloom filters. */
    public RocksDb() {
        this(false);
    }

    /** @param filtered whether tables and memtables have Bloom filters; everything else is the same */
    RocksDb(boolean filtered) {
        this.filtered = filtered;
    }

    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public String version() {
        loadLibraries();
        return "rocksdbjni " + RocksDB.rocksdbVersion();
    }

    @Override
    public String note() {
        return "Default options except for the settings above, a HyperClockCache, and memtable blocks of 4 MiB, which get large"
                + " pages. It has no Bloom filters.";
    }

    @Override
    public boolean canCompress(Compression compression) {
        return true;
    }

    @Override
    public void loadLibraries() {
        RocksDB.loadLibrary();
    }

    @Override
    public Subject open(Path directory, Settings settings) throws IOException {
        return open(directory, configure(settings));
    }

    @Override
    public Subject openWithIndexesInCache(Path directory, Settings settings) throws IOException {
        BlockBasedTableConfig partitioned = new BlockBasedTableConfig()
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinTopLevelIndexAndFilter(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
        return open(directory, configure(settings, partitioned));
    }

    private static Subject open(Path directory, Configuration configuration) throws IOException {
        try {
            return new Opened(
                    RocksDB.open(configuration.options(), directory.toString()), configuration.writes(), configuration);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    /** The native objects that configure a database. Close them after the database. */
    record Configuration(Options options, WriteOptions writes, HyperClockCache cache, BloomFilter filter) {
        void close() {
            writes.close();
            options.close();
            cache.close();
            filter.close();
        }
    }

    Configuration configure(Settings settings) {
        return configure(settings, new BlockBasedTableConfig());
    }

    private Configuration configure(Settings settings, BlockBasedTableConfig tables) {
        loadLibraries();
        HyperClockCache cache = new HyperClockCache(settings.cacheBytes(), 0, -1, false); // 0: estimate the entry size
        tables.setBlockCache(cache);
        BloomFilter filter = new BloomFilter(TableOptions.DEFAULTS.filterBitsPerKey());
        if (filtered) {
            tables.setFilterPolicy(filter);
        }
        Options options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(settings.memtableBytes())
                .setArenaBlockSize(Math.min(ARENA_BLOCK_BYTES, settings.memtableBytes() / 8))
                .setCompressionType(compressionType(settings.compression()))
                .setTableFormatConfig(tables);
        if (filtered) {
            options.setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_RATIO).setMemtableWholeKeyFiltering(true);
        }
        return new Configuration(options, new WriteOptions().setSync(settings.sync()), cache, filter);
    }

    private static CompressionType compressionType(Compression compression) {
        return switch (compression) {
            case NONE -> CompressionType.NO_COMPRESSION;
            case LZ4 -> CompressionType.LZ4_COMPRESSION;
            case ZSTD -> CompressionType.ZSTD_COMPRESSION;
        };
    }

    private record Opened(RocksDB db, WriteOptions writes, Configuration configuration) implements Subject {
        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            try {
                db.put(writes, key, value);
            } catch (RocksDBException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void delete(byte[] key) throws IOException {
            try {
                db.delete(writes, key);
            } catch (RocksDBException e) {
                throw new IOException(e);
            }
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            try {
                return db.get(key);
            } catch (RocksDBException e) {
                throw new IOException(e);
            }
        }

        @Override
        public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
            try {
                return db.multiGetAsList(keys);
            } catch (RocksDBException e) {
                throw new IOException(e);
            }
        }

        @Override
        public long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) {
            long entries = 0;
            try (RocksIterator iterator = db.newIterator()) {
                if (from == null) {
                    iterator.seekToFirst();
                } else {
                    iterator.seek(from);
                }
                while (entries < limit && iterator.isValid()) {
                    consumer.accept(iterator.key(), iterator.value());
                    entries++;
                    iterator.next();
                }
            }
            return entries;
        }

        @Override
        public Map<String, Long> stats() {
            long work = 0;
            for (String property : BACKGROUND_WORK) {
                try {
                    work += db.getLongProperty("rocksdb." + property);
                } catch (RocksDBException e) {
                    throw new UncheckedIOException(new IOException(e));
                }
            }
            return Map.of("background_work", work);
        }

        @Override
        public void close() {
            db.close();
            configuration.close();
        }
    }
}
