package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import kvstore.Compression;
import kvstore.KeyRange;
import kvstore.TableOptions;
import kvstore.sorted.EntryCursor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockCacheTest {
    private static final int KEYS = 20_000;

    @TempDir
    Path directory;

    private final ReadCounters counters = new ReadCounters();
    private Path file = Path.of("");

    @BeforeEach
    void writeATableOfTwoMegabytes() throws IOException {
        NavigableMap<byte[], Optional<byte[]>> model = Tables.model();
        for (int i = 0; i < KEYS; i++) {
            model.put(key(i), Optional.of(new byte[100]));
        }
        TableOptions options = new TableOptions(4096, Compression.NONE, 10);
        file = Tables.write(directory.resolve("table"), model, options);
    }

    @Test
    void secondReadOfABlockHitsTheCache() throws IOException {
        BlockCache cache = new BlockCache(64 << 20);
        try (BlockTable table = open(cache)) {
            for (int i = 0; i < 100; i++) {
                assertThat(table.get(key(7))).hasSize(100);
            }
        }

        assertThat(counters.blocksRead()).isEqualTo(1);
        assertThat(cache.stats().misses()).isEqualTo(1);
        assertThat(cache.stats().hits()).isEqualTo(99);
    }

    @Test
    void cacheStaysWithinItsBudgetIncludingIndexAndFilter() throws IOException {
        BlockCache cache = new BlockCache(400_000);
        Random random = new Random(1);
        try (BlockTable table = open(cache)) {
            for (int i = 0; i < 50_000; i++) {
                assertThat(table.get(key(random.nextInt(KEYS)))).hasSize(100);
                CacheStats stats = cache.stats();
                assertThat(stats.usedBytes() + stats.pinnedBytes()).isLessThanOrEqualTo(400_000);
            }
        }

        assertThat(cache.stats().evictions()).isPositive();
        assertThat(cache.stats().maxBytes()).isEqualTo(400_000);
    }

    @Test
    void indexAndFilterAreCountedWhileTheTableIsOpen() throws IOException {
        BlockCache cache = new BlockCache(64 << 20);
        try (BlockTable table = open(cache)) {
            for (int i = 0; i < KEYS; i += 100) { // absent keys, which load the filter
                assertThat(table.get(Tables.bytes("key" + (100_000 + i) + "x"))).isNull();
            }

            CacheStats stats = cache.stats();
            assertThat(stats.indexBytes()).isGreaterThan(table.entries() * 10 / 8);
            assertThat(stats.usedBytes() + stats.pinnedBytes()).isGreaterThanOrEqualTo(stats.indexBytes());
        }

        assertThat(cache.stats().indexBytes()).isZero();
    }

    @Test
    void closingATableReleasesItsCacheSpace() throws IOException {
        BlockCache cache = new BlockCache(64 << 20);
        try (BlockTable other = open(cache)) {
            assertThat(other.get(key(0))).hasSize(100);
            long ofOther = cache.stats().usedBytes();
            try (BlockTable table = open(cache)) {
                for (int i = 0; i < KEYS; i += 10) {
                    assertThat(table.get(key(i))).hasSize(100);
                }
            }

            assertThat(cache.stats().usedBytes()).isGreaterThan(4000).isEqualTo(ofOther);
        }

        assertThat(cache.stats().usedBytes()).isZero();
    }

    @Test
    void longScanDoesNotEvictHotBlocks() throws IOException {
        BlockCache cache = new BlockCache(400_000);
        try (BlockTable table = open(cache)) {
            for (int round = 0; round < 200; round++) {
                readHotKeys(table);
            }
            scan(table);
            scan(table);
            long before = counters.blocksRead();
            readHotKeys(table);

            assertThat(counters.blocksRead() - before).isLessThanOrEqualTo(2);
        }
    }

    @Test
    void blocksReadOnceAreRarelyAdmitted() throws IOException {
        BlockCache cache = new BlockCache(400_000);
        try (BlockTable table = open(cache)) {
            missMoreThanAreTakenAtFirst(table, cache);
            CacheStats before = cache.stats();
            readEverythingOnce(table);
            CacheStats after = cache.stats();

            long missed = after.misses() - before.misses();
            assertThat(missed).isGreaterThan(300);
            assertThat(after.evictions() - before.evictions()).isLessThan(missed / 4);
        }
    }

    @Test
    void longLivedTableIsFullyCachedIfItFits() throws IOException {
        BlockCache cache = new BlockCache(64 << 20);
        useUpWhatIsTakenAtFirst(cache);
        try (BlockTable table = open(cache)) {
            for (int round = 0; round < 2 * TableBlocks.MISSES_A_BLOCK; round++) {
                readEverythingOnce(table);
            }
            long before = counters.blocksRead();
            readEverythingOnce(table);

            assertThat(counters.blocksRead()).isEqualTo(before);
        }
    }

    @Test
    void tableReadOnlyTwiceIsNotFullyCachedEvenIfItFits() throws IOException {
        BlockCache cache = new BlockCache(64 << 20);
        useUpWhatIsTakenAtFirst(cache);
        try (BlockTable table = open(cache)) {
            readEverythingOnce(table);
            readEverythingOnce(table);

            assertThat(cache.stats().usedBytes()).isBetween(1L, table.sizeBytes() / 4);
        }
    }

    @Test
    void hotBlockIsAdmittedQuickly() throws IOException {
        BlockCache cache = new BlockCache(400_000);
        try (BlockTable table = open(cache)) {
            missMoreThanAreTakenAtFirst(table, cache);
            long before = counters.blocksRead();
            for (int i = 0; i < 1000; i++) {
                assertThat(table.get(key(7))).hasSize(100);
            }

            assertThat(counters.blocksRead() - before).isLessThan(20L * BlockCache.LOTS);
        }
    }

    @Test
    void withoutABudgetEverythingIsReadFromTheFile() throws IOException {
        BlockCache cache = new BlockCache(0);
        try (BlockTable table = open(cache)) {
            for (int i = 0; i < 10; i++) {
                assertThat(table.get(key(7))).hasSize(100);
            }
        }

        assertThat(counters.blocksRead()).isEqualTo(10);
        assertThat(cache.stats().usedBytes()).isZero();
        assertThat(cache.stats().hits()).isZero();
    }

    @Test
    void readsWorkWhenIndexAndFilterExceedTheBudget() throws IOException {
        BlockCache cache = new BlockCache(1000);
        try (BlockTable table = open(cache)) {
            assertThat(table.get(key(7))).hasSize(100);
            assertThat(scan(table)).isEqualTo(KEYS);
            assertThat(cache.stats().usedBytes()).isZero();
            assertThat(cache.stats().indexBytes()).isLessThan(1000);
        }
    }

    @Test
    void aNegativeBudgetIsRefused() {
        assertThatThrownBy(() -> new BlockCache(-1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("maxBytes=-1");
    }

    @Test
    void lookupsAreCountedByFilterResult() throws IOException {
        try (BlockTable table = open(new BlockCache(64 << 20))) {
            for (int i = 0; i < 1000; i++) {
                assertThat(table.get(key(i))).hasSize(100);
                assertThat(table.get(Tables.bytes("key" + (100_000 + i) + "x"))).isNull();
            }
        }

        assertThat(counters.filterFound()).isEqualTo(1000);
        assertThat(counters.filterRuledOut() + counters.filterFalsePositives()).isEqualTo(1000);
        assertThat(counters.filterFalsePositives()).isLessThan(30);
        assertThat(counters.unfiltered()).isZero();
    }

    private BlockTable open(BlockCache cache) throws IOException {
        return BlockTable.open(Tables.DISK, file, cache, counters);
    }

    private void useUpWhatIsTakenAtFirst(BlockCache cache) throws IOException {
        try (BlockTable shortLived = open(cache)) {
            missMoreThanAreTakenAtFirst(shortLived, cache);
        }
    }

    private static void missMoreThanAreTakenAtFirst(BlockTable table, BlockCache cache) throws IOException {
        while (cache.stats().misses() <= BlockCache.TAKEN_AT_FIRST) {
            readEverythingOnce(table);
        }
    }

    /** Reads one key from each block, in order. */
    private static void readEverythingOnce(BlockTable table) throws IOException {
        for (int i = 0; i < KEYS; i += 38) {
            assertThat(table.get(key(i))).hasSize(100);
        }
    }

    private static void readHotKeys(BlockTable table) throws IOException {
        for (int i = 0; i < 20; i++) {
            assertThat(table.get(key(i * 900))).hasSize(100);
        }
    }

    private static long scan(BlockTable table) throws IOException {
        long entries = 0;
        try (EntryCursor cursor = table.ascending(KeyRange.all())) {
            while (cursor.next()) {
                entries++;
            }
        }
        return entries;
    }

    private static byte[] key(int i) {
        return Tables.bytes("key" + (100_000 + i));
    }
}
