package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import kvstore.CompactionStrategy;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.io.ReadFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Sample;
import kvstore.table.BlockTable;
import kvstore.watch.StorePicture.TablePart;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CompactionCrashTest {
    private static final Path DIRECTORY = Path.of("/data");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Map<String, String> model = new TreeMap<>();

    @ParameterizedTest
    @EnumSource
    @DisplayName("P1, P4, P8: a power cut at any step of a compaction loses no entry, and the store keeps working")
    void aPowerCutDuringACompactionLosesNothing(CompactionStrategy strategy) throws IOException {
        int begin;
        try (KeyValueStore store = open(disk, strategy)) {
            fill(store, 3);
            begin = disk.operationCount();
            store.compact(KeyRange.all());
        }

        assertThat(assertEveryPowerCutKeepsTheModel(begin, strategy)).isGreaterThan(Sample.of(30, 100));
    }

    @Test
    @DisplayName("P1, P4, P8: a power cut at any step of the conversion to partitioned tables loses no entry")
    void aPowerCutDuringTheConversionToPartitionsLosesNothing() throws IOException {
        StoreOptions options = smallBlocks();
        try (KeyValueStore store = new LeveledEngine().open(DIRECTORY, options.withPartitioning(() -> false))) {
            fillPartitions(store);
        }
        int begin = disk.operationCount();
        try (KeyValueStore store = new LeveledEngine().open(DIRECTORY, options)) {
            store.compact(KeyRange.all());
            assertThat(arePartitioned(store)).containsOnly(true);
        }

        assertThat(assertEveryPowerCutKeepsTheModel(begin, CompactionStrategy.LEVELED))
                .isGreaterThan(Sample.of(5, 15));
    }

    @Test
    @DisplayName("P6: a disk that fills anywhere in a partitioned table aborts only the compaction")
    void fullDiskAtAnyPartOfAPartitionedTableAbortsOnlyTheCompaction() throws IOException {
        try (KeyValueStore store =
                new LeveledEngine().open(DIRECTORY, smallBlocks().withPartitioning(() -> false))) {
            fillPartitions(store);
        }
        try (KeyValueStore store = new LeveledEngine().open(DIRECTORY, smallBlocks())) {
            int failures = 0;
            do {
                assertThat(contents(store)).isEqualTo(model);
                disk.limitBytes(disk.usedBytes() + 400L * failures++);
            } while (catchThrowable(() -> store.compact(KeyRange.all())) instanceof IOException);

            assertThat(failures).isGreaterThan(10);
            assertThat(arePartitioned(store)).containsOnly(true);
            assertThat(contents(store)).isEqualTo(model);
        }
    }

    @Test
    @DisplayName("P6: a compaction that lacks disk space is aborted; its files are deleted, and writes continue")
    void fullDiskAbortsOnlyTheCompaction() throws IOException {
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED)) {
            // Above a much larger last level, the new tables stay on level 0, however long the store is idle.
            // They overlap its key, so the compaction needs space even if they have been merged into one.
            String large = new BigInteger(100_000, new Random(1)).toString(Character.MAX_RADIX);
            store.put("key3-large".getBytes(UTF_8), large.getBytes(UTF_8));
            model.put("key3-large", large);
            store.compact(KeyRange.all());
            fill(store, 3);
            while (store.stats().value("background_work").orElse(0) != 0) {
                LockSupport.parkNanos(100_000); // the last flush has yet to delete its log
            }
            disk.limitBytes(disk.usedBytes() + 300);

            assertThat(catchThrowable(() -> store.compact(KeyRange.all())))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the compaction failed");
            assertThat(disk.list(DIRECTORY)).noneMatch(name -> name.endsWith(".tmp"));
            assertThat(store.stats().value("compactions_given_up")).hasValue(1);
            assertThat(store.stats().value("writes_stopped")).hasValue(0);
            store.put("after".getBytes(UTF_8), "the failure".getBytes(UTF_8));
            model.put("after", "the failure");

            disk.limitBytes(Long.MAX_VALUE);
            store.compact(KeyRange.all());
            assertThat(contents(store)).isEqualTo(model);
        }
        assertThat(contentsOf(disk, CompactionStrategy.LEVELED)).isEqualTo(model);
    }

    private StoreOptions smallBlocks() {
        return StoreOptions.defaults()
                .withMemtableBytes(1 << 20)
                .withTables(TableOptions.DEFAULTS.withBlockBytes(TableOptions.MIN_BLOCK_BYTES))
                .withDisk(disk);
    }

    private void fillPartitions(KeyValueStore store) throws IOException {
        for (int i = 0; i < 300; i++) {
            String value = i + "v".repeat(TableOptions.MIN_BLOCK_BYTES);
            store.put(("key" + i).getBytes(UTF_8), value.getBytes(UTF_8));
            model.put("key" + i, value);
        }
        store.compact(KeyRange.all());
    }

    private List<Boolean> arePartitioned(KeyValueStore store) throws IOException {
        List<Boolean> partitioned = new ArrayList<>();
        for (TablePart table : store.picture().tables()) {
            try (ReadFile file = disk.openRead(DIRECTORY.resolve(table.name()))) {
                partitioned.add(BlockTable.isPartitioned(file));
            }
        }
        return partitioned;
    }

    /** Returns the number of crash states that were checked. */
    private int assertEveryPowerCutKeepsTheModel(int begin, CompactionStrategy strategy) throws IOException {
        DiskHistory history = disk.history();
        int states = 0;
        for (int step : Sample.oneIn(3, history.operations().size() - begin + 1)) {
            for (CrashState state : history.statesAfter(begin + step, 2)) {
                SimulatedDisk after = state.disk();
                assertThat(contentsOf(after, strategy)).as(state::describe).isEqualTo(model);
                assertThat(contentsOf(after.killed(), strategy))
                        .as(() -> "again after " + state.describe())
                        .isEqualTo(model);
                states++;
            }
        }
        return states;
    }

    private static KeyValueStore open(SimulatedDisk disk, CompactionStrategy strategy) throws IOException {
        return StorageEngine.named("leveled")
                .open(
                        DIRECTORY,
                        StoreOptions.defaults()
                                .withMemtableBytes(4096)
                                .withCompaction(strategy)
                                .withDisk(disk));
    }

    private void fill(KeyValueStore store, int flushes) throws IOException {
        for (int flush = 0; flush < flushes; flush++) {
            for (int i = 0; i < 40; i++) {
                String key = "key" + (i * 7 + flush) % 60;
                if (i % 5 == flush) {
                    store.delete(key.getBytes(UTF_8));
                    model.remove(key);
                } else {
                    store.put(key.getBytes(UTF_8), ("value" + flush + "." + i).getBytes(UTF_8));
                    model.put(key, "value" + flush + "." + i);
                }
            }
            store.flush();
        }
    }

    private static Map<String, String> contentsOf(SimulatedDisk disk, CompactionStrategy strategy) throws IOException {
        try (KeyValueStore store = open(disk, strategy)) {
            return contents(store);
        }
    }

    private static Map<String, String> contents(KeyValueStore store) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                found.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        return found;
    }
}
