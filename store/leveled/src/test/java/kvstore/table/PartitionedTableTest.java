package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.KeyRange;
import kvstore.TableOptions;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;
import kvstore.sorted.Tombstone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tables of format 3. Unless a test has a random model, each key has a block of its own. */
class PartitionedTableTest {
    private static final int PARTITION = TableFormat.PARTITION_BLOCKS;
    private static final int PARTITIONS = 32;
    private static final int MANY = PARTITIONS * PARTITION;
    private static final int VALUE_BYTES = 256;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @ParameterizedTest
    @CsvSource({"128, 1", "129, 2", "256, 2", "257, 3", "1300, 11"})
    void readerBasedOnTheSpecReadsEveryPartitionAndGroup(int blocks, int partitions) throws IOException {
        Path file = write(blocks, true);

        assertThat(Entries.of(new IndependentTable(file).read())).isEqualTo(Entries.of(model(blocks)));
        assertThat(BlockTableVerifier.verify(Tables.DISK, file)).isEqualTo(blocks);
        try (BlockTable table = Tables.open(file, 0);
                ReadFile bytes = Tables.DISK.openRead(file)) {
            assertThat(table.root().partitions()).isEqualTo(partitions);
            assertThat(BlockTable.isPartitioned(bytes)).isEqualTo(partitions > 1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void filterOfManyPagesHasTheFalsePositiveRateOfAWholeOne(int bitsPerKey) throws IOException {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        for (int i = 0; i < 20_000; i++) {
            model.put(key(i), Optional.of(new byte[0]));
        }
        TableOptions options = Tables.SMALL_BLOCKS.withFilterBitsPerKey(bitsPerKey);
        Path file = Tables.write(directory.resolve("table"), model, options, BlockTableWriter.MAX_GROUP_BYTES);
        ReadCounters counters = new ReadCounters();

        try (BlockTable table = BlockTable.open(Tables.DISK, file, new BlockCache(1 << 20), counters)) {
            for (int i = 0; i < 19_999; i++) {
                assertThat(table.get(Arrays.copyOf(key(i), 20))).isNull();
            }
            assertThat(table.root().groupOf(0).pages()).isEqualTo(bitsPerKey == 0 ? 0 : 7);
        }

        assertThat(counters.filterFalsePositives()).isLessThan(220); // 164 in theory
        assertThat(new IndependentTable(file).read()).hasSameSizeAs(model);
        assertThat(BlockTableVerifier.verify(Tables.DISK, file)).isEqualTo(model.size());
    }

    @Test
    void newTableIsCachedWithAllItsPartitions() throws IOException {
        BlockCache cache = new BlockCache(1 << 20);
        CachePrepopulation blocks = new CachePrepopulation(cache, new AtomicLong(1 << 20), 0);
        Path path = directory.resolve("table");
        try (AppendFile file = Tables.DISK.create(path)) {
            BlockTableWriter writer =
                    new BlockTableWriter(file, Tables.SMALL_BLOCKS, MANY, Tables.SMALL_GROUPS, blocks);
            for (int i = 0; i < 3 * PARTITION; i++) {
                Tables.add(writer, key(i), Optional.of(Arrays.copyOf(key(i), VALUE_BYTES)));
            }
            writer.finish();
        }

        try (BlockTable table = open(path, cache)) {
            table.prepopulate(blocks);
            getAll(table, 3 * PARTITION);

            assertThat(cache.stats().misses()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void getsAndScansMatchTheModel(long seed) throws IOException {
        Random random = new Random(seed);
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        while (model.size() < 1_500) {
            model.putAll(Tables.randomModel(random, 1_000));
        }
        Path file = Tables.write(directory.resolve("table"), model, Tables.SMALL_BLOCKS);

        try (BlockTable table = Tables.open(file, Tables.randomCacheBytes(random))) {
            assertThat(table.root().partitions()).as("seed %d", seed).isGreaterThan(2);
            for (Map.Entry<byte[], Optional<byte[]>> entry : model.entrySet()) {
                byte[] key = entry.getKey();
                byte[] after = Arrays.copyOf(key, key.length + 1);
                assertThat(table.get(key))
                        .as("seed %d", seed)
                        .isEqualTo(entry.getValue().orElse(Tombstone.MARK));
                assertThat(table.get(after) != null).as("seed %d", seed).isEqualTo(model.containsKey(after));
            }
            assertScansMatch(table, model, model.firstKey(), model.lastKey());
        }
    }

    @Test
    void rangesMayStartAndEndAtAnyEdgeOfAPartition() throws IOException {
        NavigableMap<byte[], Optional<byte[]>> model = model(3 * PARTITION);
        List<byte[]> bounds = new ArrayList<>();
        for (int edge = 0; edge <= 3 * PARTITION; edge += PARTITION) {
            bounds.addAll(List.of(key(edge - 1), Arrays.copyOf(key(edge - 1), 20), key(edge), key(edge + 1)));
        }

        try (BlockTable table = Tables.open(write(3 * PARTITION, true), 1 << 20)) {
            for (int from = 0; from < bounds.size(); from++) {
                for (int to = from; to < bounds.size(); to++) {
                    assertScansMatch(table, model, bounds.get(from), bounds.get(to));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "true, 256", "false, 256"})
    void openingALargeTableLoadsNoIndex(boolean partitioned, int partitions) throws IOException {
        BlockCache cache = new BlockCache(1 << 20);

        try (BlockTable table = open(write(partitions * PARTITION, partitioned), cache)) {
            assertThat(table.entries()).isEqualTo((long) partitions * PARTITION);
            assertThat(cache.stats().indexBytes()).isZero();
        }
    }

    @Test
    void partitionsAndPagesAreReadOnceWhileTheyFit() throws IOException {
        BlockCache cache = new BlockCache(64 << 20);
        try (BlockTable table = open(write(MANY, true), cache)) {
            getAll(table, MANY);
            getAll(table, MANY);

            int pages = ((PartitionDirectory) table.root()).pages();
            assertThat(cache.stats().indexMisses()).isEqualTo(PARTITIONS + pages);
        }
    }

    @Test
    void partitionsStayCachedWhileBlocksExceedTheCache() throws IOException {
        BlockCache cache = new BlockCache(600_000);
        Random random = new Random(1);
        try (BlockTable table = open(write(MANY, true), cache)) {
            for (int i = 0; i < 50_000; i++) {
                assertThat(table.get(key(random.nextInt(MANY)))).hasSize(VALUE_BYTES);
            }

            assertThat(cache.stats().evictions()).isGreaterThan(1_000);
            assertThat(cache.stats().indexMisses()).isLessThan(500);
        }
    }

    @Test
    void cacheAccountsForAllThatConcurrentReadersLeaveInIt() throws Exception {
        BlockCache cache = new BlockCache(60_000);
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (BlockTable table = open(write(MANY, true), cache)) {
            List<Callable<Integer>> readers = new ArrayList<>();
            for (int seed = 0; seed < 4; seed++) {
                Random random = new Random(seed);
                readers.add(() -> getInBursts(table, random));
            }
            for (Future<Integer> found : threads.invokeAll(readers)) {
                assertThat(found.get()).isPositive();
            }

            assertThat(cache.stats().evictions()).isPositive();
        } finally {
            threads.shutdown();
        }
        assertThat(cache.stats().usedBytes()).isZero();
        assertThat(cache.stats().indexBytes()).isZero();
    }

    @Test
    void evictedPartitionTakesItsBlocksAlong() throws IOException {
        BlockCache cache = new BlockCache(60_000);
        try (BlockTable table = open(write(MANY, true), cache)) {
            getInBursts(table, new Random(1));

            CacheStats stats = cache.stats();
            assertThat(stats.evictions()).isPositive();
            assertThat(stats.usedBytes() + stats.pinnedBytes()).isLessThanOrEqualTo(60_000);
        }
        assertThat(cache.stats().usedBytes()).isZero();
    }

    @Test
    void openTablesReduceTheBudget() throws IOException {
        BlockCache cache = new BlockCache(100_000);
        long freeBytes = 100_000 - 100_000 / 16;

        try (BlockTable table = open(write(8 * MANY, true), cache)) {
            assertThat(table.memoryBytes()).isZero();
            assertThat(cache.hasFree(freeBytes - BlockCache.OPEN_TABLE_BYTES + 1))
                    .isFalse();
        }

        assertThat(cache.hasFree(freeBytes)).isTrue();
    }

    @Test
    void largeIndexOfFormatTwoLeavesRoomForPartitions() throws IOException {
        BlockCache cache = new BlockCache(50_000);
        try (BlockTable old = open(write(MANY, false), cache);
                BlockTable table = open(write(2 * PARTITION, true), cache)) {
            getAll(old, 1);
            getAll(table, 2 * PARTITION);

            assertThat(cache.stats().pinnedBytes()).isGreaterThan(50_000);
            assertThat(cache.stats().indexMisses()).isLessThan(PARTITION);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rootThatTheCollectorTookIsReadAgain(boolean partitioned) throws IOException {
        BlockCache cache = new BlockCache(1 << 20);
        try (TableFile file = TableFile.open(Tables.DISK, write(2 * PARTITION, partitioned))) {
            TableMetadata metadata = new TableMetadata(file.readProperties(), bytes -> cache.account(bytes, 0));
            TablePartitions table = new TablePartitions(file, metadata, cache, new ReadCounters());
            TableRoot first = table.root();
            byte[] block = table.get(first, 0).load(0);
            long pinnedBytes = cache.stats().pinnedBytes();

            metadata.clear();

            assertThat(table.root()).isNotSameAs(first);
            assertThat(table.get(table.root(), 0).cached(0)).isSameAs(block);
            assertThat(cache.stats().pinnedBytes()).isEqualTo(pinnedBytes);
        }
    }

    private static void assertScansMatch(
            BlockTable table, NavigableMap<byte[], Optional<byte[]>> model, byte[] from, byte[] to) throws IOException {
        NavigableMap<byte[], Optional<byte[]>> part = model.subMap(from, true, to, false);
        assertThat(Entries.of(table.ascending(KeyRange.of(from, to)))).isEqualTo(Entries.of(part));
        assertThat(Entries.of(table.descending(KeyRange.of(from, to)))).isEqualTo(Entries.of(part.descendingMap()));
    }

    private static void getAll(BlockTable table, int keys) throws IOException {
        for (int i = 0; i < keys; i++) {
            assertThat(table.get(key(i))).isEqualTo(Arrays.copyOf(key(i), VALUE_BYTES));
        }
    }

    /** Makes one partition after another popular, so that each gets cached blocks and is then evicted. */
    private static int getInBursts(BlockTable table, Random random) throws IOException {
        int gets = 0;
        for (int burst = 0; burst < 100; burst++) {
            int first = PARTITION * random.nextInt(PARTITIONS);
            for (int i = 0; i < 200; i++, gets++) {
                assertThat(table.get(key(first + i % 4))).hasSize(VALUE_BYTES);
            }
        }
        return gets;
    }

    private static BlockTable open(Path file, BlockCache cache) throws IOException {
        return BlockTable.open(Tables.DISK, file, cache, new ReadCounters());
    }

    private Path write(int blocks, boolean partitioned) throws IOException {
        long groupBytes = partitioned ? Tables.SMALL_GROUPS : BlockTableWriter.UNPARTITIONED;
        return Tables.write(directory.resolve("table" + partitioned), model(blocks), Tables.SMALL_BLOCKS, groupBytes);
    }

    static NavigableMap<byte[], Optional<byte[]>> model(int blocks) {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        for (int i = 0; i < blocks; i++) {
            model.put(key(i), Optional.of(Arrays.copyOf(key(i), VALUE_BYTES)));
        }
        return model;
    }

    static byte[] key(int i) {
        return Tables.bytes("key" + (200_000 + i));
    }
}
