package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.compaction.LeveledPicker;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.io.sim.SimulatedDisk;
import kvstore.table.CacheStats;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the three amplification ratios, in percent, on cases that can be computed by hand. */
class AmplificationTest {
    private final StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());

    @Test
    void storeWithoutTablesHasNoAmplification() throws IOException {
        try (KeyValueStore store = open()) {
            assertThat(stat(store, "write_amplification")).isEqualTo(100);
            assertThat(stat(store, "space_amplification")).isEqualTo(100);
            assertThat(stat(store, "read_amplification")).isZero();
        }
    }

    @Test
    void eachTableOfLevelZeroIsARunOfItsOwn() {
        StoreStats stats = stats(table(9, 0, 100), table(8, 0, 100));

        assertThat(stat(stats, "write_amplification")).isEqualTo(100);
        assertThat(stat(stats, "space_amplification")).isEqualTo(200);
        assertThat(stat(stats, "read_amplification")).isEqualTo(2);
    }

    @Test
    void mergingTwoTablesWithEqualKeysWritesHalfTheFlushedBytes() throws IOException {
        try (KeyValueStore store = open()) {
            flush(store, 2);
            store.compact(KeyRange.all());

            assertThat(stat(store, "write_amplification")).isEqualTo(150);
            assertThat(stat(store, "space_amplification")).isEqualTo(100);
            assertThat(stat(store, "read_amplification")).isEqualTo(1);
        }
    }

    @Test
    void deeperLevelCountsAsOneRun() {
        StoreStats stats = stats(
                table(9, 0, 300),
                table(8, 0, 100),
                table(1, 5, 200),
                table(2, 5, 200),
                table(3, 5, 200),
                table(4, 6, 500));

        assertThat(stat(stats, "space_amplification")).isEqualTo(250); // 1500 bytes stored for 600 live
        assertThat(stat(stats, "read_amplification")).isEqualTo(4);
    }

    @Test
    void theLargestRunMayBeOnAnyLevel() {
        assertThat(stat(stats(table(9, 0, 800), table(8, 0, 100), table(4, 6, 100)), "space_amplification"))
                .isEqualTo(125);
        assertThat(stat(stats(table(9, 0, 100), table(8, 0, 100), table(4, 6, 800)), "space_amplification"))
                .isEqualTo(125);
    }

    @Test
    void theLargestRunMayBeAnyTableOfLevelZero() {
        StoreStats stats = stats(table(9, 0, 100), table(8, 0, 800), table(7, 0, 100));

        assertThat(stat(stats, "space_amplification")).isEqualTo(125);
    }

    @Test
    void compactionAndFlushBytesBothCount() {
        LevelCounters counters = new LevelCounters();
        counters.flushed(400);
        counters.written(5, 300);
        counters.written(6, 200);

        assertThat(stat(stats(counters), "write_amplification")).isEqualTo(225);
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void runsOfSeveralGigabytesDoNotOverflow(long bytes) {
        assertThat(stat(stats(table(1, 0, bytes), table(2, 1, 2 * bytes)), "space_amplification"))
                .isEqualTo(150);
    }

    private static StoreStats stats(TableInfo... tables) {
        return stats(new LevelCounters(), tables);
    }

    private static StoreStats stats(LevelCounters counters, TableInfo... tables) {
        WriteDelay delay = new WriteDelay(new LeveledPicker(Settings.forMemtable(1000)), 1000);
        CacheStats cache = new CacheStats(0, 0, 0, 0, 0, 0, 0, 0);
        return new LevelStats(Levels.of(List.of(tables)), counters, cache, delay, false).addTo(StoreStats.of(0, 0));
    }

    /** Returns a table that overlaps no other. */
    private static TableInfo table(int number, int level, long bytes) {
        byte[] key = {(byte) number};
        return new TableInfo(number, level, number, bytes, 10, 0, key, key);
    }

    private KeyValueStore open() throws IOException {
        return StorageEngine.named("leveled").open(Path.of("/data"), options);
    }

    /** Flushes {@code times} tables of the same size and with the same keys. */
    private static void flush(KeyValueStore store, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            for (int key = 0; key < 100; key++) {
                store.put(("key" + key).getBytes(UTF_8), ("value" + i).getBytes(UTF_8));
            }
            store.flush();
        }
    }

    private static double stat(KeyValueStore store, String name) {
        return stat(store.stats(), name);
    }

    private static double stat(StoreStats stats, String name) {
        return stats.value(name).orElseThrow();
    }
}
