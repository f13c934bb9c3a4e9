package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.TableOptions;
import kvstore.io.AppendFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CachePrepopulationTest {
    private static final long BUDGET = 400_000;

    /** The blocks of this many keys fill about 60 % of the budget. */
    private static final int KEYS = 2_000;

    @TempDir
    Path directory;

    private final BlockCache cache = new BlockCache(BUDGET);
    private final ReadCounters counters = new ReadCounters();
    private final AtomicLong heapAllowance = new AtomicLong(10 * BUDGET);
    private final List<BlockTable> tables = new ArrayList<>();
    private Compression compression = Compression.LZ4;
    private int hugeValueAt = -1;

    @AfterEach
    void closeTables() throws IOException {
        for (BlockTable table : tables) {
            table.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void newTableIsReadFromTheCache(Compression used) throws IOException {
        compression = used;

        assertThat(blocksReadByGets(write(KEYS))).isZero();
    }

    @Test
    void onlyAnOversizedBlockIsSkipped() throws IOException {
        hugeValueAt = KEYS / 2;

        assertThat(blocksReadByGets(write(KEYS))).isOne();
    }

    @Test
    void writingEvictsNothing() throws IOException {
        BlockTable hot = write(KEYS);

        write(3 * KEYS);

        assertThat(cache.stats().evictions()).isZero();
        assertThat(blocksReadByGets(hot)).isZero();
    }

    @Test
    void readsCannotFillReservedSpace() throws IOException {
        heapAllowance.set(0);
        BlockTable uncached = write(KEYS);
        assertThat(cache.reserve(BUDGET * 3 / 4)).isTrue();

        assertThat(blocksReadByGets(uncached)).isPositive();

        assertWithinBudget();
    }

    @Test
    void nothingIsCopiedWhileTheTablesExceedTheCache() throws IOException {
        heapAllowance.set(0);
        write(3 * KEYS);
        heapAllowance.set(BUDGET);

        BlockTable small = write(100);

        assertThat(cache.stats().usedBytes()).isZero();
        assertThat(small.canResumePrepopulation()).isFalse();
    }

    @Test
    void skippedBlocksAreLoadedOnceTheyFit() throws IOException {
        BlockTable input = write(KEYS);
        BlockTable output = write(KEYS);
        input.close();
        assertThat(output.canResumePrepopulation()).isTrue();

        output.resumePrepopulation(() -> false);

        assertThat(blocksReadByGets(output)).isZero();
        assertThat(output.canResumePrepopulation()).isFalse();
    }

    @Test
    void corruptBlockIsNotLoadedIntoTheCache() throws IOException {
        heapAllowance.set(0);
        BlockTable table = write(KEYS);
        heapAllowance.set(BUDGET);
        try (RandomAccessFile file = new RandomAccessFile(table.path().toFile(), "rw")) {
            file.writeLong(-1);
        }

        assertThatThrownBy(() -> table.resumePrepopulation(() -> false)).isInstanceOf(CorruptionException.class);
        assertThatThrownBy(() -> table.get(key(0))).isInstanceOf(CorruptionException.class);
    }

    @Test
    void smallHeapLimitsTheCachedBlocks() throws IOException {
        heapAllowance.set(50_000);

        write(KEYS).resumePrepopulation(() -> false);

        assertThat(cache.stats().usedBytes()).isBetween(45_000L, 55_000L);
    }

    @ParameterizedTest
    @CsvSource({
        "1024, 16384, true, 256",
        "1024, 16384, false, 28",
        "1024, 1536, true, 32",
        "1024, 512, true, 0",
        "64, 16384, false, 0"
    })
    void limitLeavesMemoryToMemtablesAndThePageCache(long heapMib, long memoryMib, boolean onlyCache, long limitMib) {
        assertThat(CachePrepopulation.limitBytes(heapMib << 20, memoryMib << 20, onlyCache))
                .isEqualTo(limitMib << 20);
    }

    @Test
    void closingReturnsAllMemory() throws IOException {
        write(3 * KEYS).close();

        assertThat(cache.stats().usedBytes()).isZero();
        assertThat(heapAllowance).hasValue(10 * BUDGET);
    }

    private BlockTable write(int keys) throws IOException {
        Path path = directory.resolve("table" + tables.size());
        CachePrepopulation blocks = new CachePrepopulation(cache, heapAllowance, 0);
        try (AppendFile file = Tables.DISK.create(path)) {
            BlockTableWriter writer = new BlockTableWriter(
                    file, new TableOptions(4096, compression, 10), keys, Tables.SMALL_GROUPS, blocks);
            for (int i = 0; i < keys; i++) {
                Tables.add(writer, key(i), Optional.of(value(i)));
            }
            writer.finish();
        }
        assertWithinBudget();
        BlockTable table = BlockTable.open(Tables.DISK, path, cache, counters);
        tables.add(table);
        table.prepopulate(blocks);
        assertWithinBudget();
        return table;
    }

    private void assertWithinBudget() {
        assertThat(cache.stats().usedBytes() + cache.stats().pinnedBytes()).isLessThanOrEqualTo(BUDGET);
    }

    private long blocksReadByGets(BlockTable table) throws IOException {
        long before = counters.blocksRead();
        for (int i = 0; i < table.entries(); i++) {
            assertThat(table.get(key(i))).isEqualTo(value(i));
        }
        return counters.blocksRead() - before;
    }

    private static byte[] key(int i) {
        return Tables.bytes("key" + (100_000 + i));
    }

    private byte[] value(int i) {
        return Arrays.copyOf(key(i), i == hugeValueAt ? 50_000 : 100);
    }
}
