package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.KeyFilter;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.clock.ReadTime;
import kvstore.compaction.Compaction;
import kvstore.compaction.LeveledPicker;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lsm.TableHandle;
import kvstore.sorted.EntryCursor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MergeTest {
    private static final int ENTRIES = 8;

    private final SimulatedDisk disk = new SimulatedDisk();

    @ParameterizedTest
    @ValueSource(longs = {0, 64 << 20})
    void mergeOfFewLargeEntriesIsCancelledPromptly(long cacheBytes) throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(disk).withBlockCacheBytes(cacheBytes);
        byte[] value = new byte[256 << 10];
        try (DataDirectory directory = DataDirectory.open(Path.of("/data"), LeveledEngine.NAME, disk, begun -> {})) {
            TableFiles files = new TableFiles(directory, options, new LevelCounters());
            files.startPrepopulating();
            TableHandle table = files.write(0, ENTRIES, writer -> {
                for (int i = 0; i < ENTRIES; i++) {
                    writer.add(new byte[] {(byte) i}, 0, 1, value, 0, value.length);
                }
            });
            TableInfo info =
                    new TableInfo(0, 0, 0, table.table().sizeBytes(), ENTRIES, 0, bytes(0), bytes(ENTRIES - 1));
            Levels levels = Levels.of(List.of(info, other()));
            Compaction compaction = new LeveledPicker(Settings.forMemtable(1 << 20))
                    .pickWithin(levels, KeyRange.all(), Long.MAX_VALUE)
                    .orElseThrow();
            List<Long> reads = new ArrayList<>();
            LevelSet inputs = new LevelSet(levels, Map.of(0L, table, 1L, table), 0);

            assertThatThrownBy(() -> new Merge(
                                    compaction,
                                    files,
                                    KeyFilter.ALL,
                                    ReadTime.NOTHING_EXPIRES,
                                    bytes -> isSecond(reads, bytes))
                            .run(inputs, KeyRange.all()))
                    .isInstanceOf(Merge.CancelledException.class);
            assertThat(reads).hasSize(2).allMatch(bytes -> bytes > 0);
            assertThat(reads.get(0) + reads.get(1)).isLessThan(compaction.inputBytes());
            table.table().close();
        }
    }

    private static boolean isSecond(List<Long> reads, long bytes) {
        reads.add(bytes);
        return reads.size() == 2;
    }

    /** The merged table has a value, two tombstones and another value. The deeper tables exist only as key ranges. */
    @Test
    void aTombstoneIsKeptIfATableBeneathMayHaveItsKey() throws IOException {
        TableInfo merged = new TableInfo(0, 0, 9, 1000, 4, 2, bytes(1), bytes(4));
        TableInfo apart = new TableInfo(1, 5, 2, 1000, 1, 0, bytes(9), bytes(9));
        TableInfo beneath = new TableInfo(2, 6, 1, 1000, 1, 0, bytes(2), bytes(2));

        assertThat(merge(merged, apart, beneath)).containsExactly("1=1", "2 deleted", "4=4");
        assertThat(merge(merged, apart)).containsExactly("1=1", "4=4");
    }

    private static List<String> merge(TableInfo merged, TableInfo... others) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        StoreOptions options = StoreOptions.defaults().withDisk(disk).withBlockCacheBytes(0);
        try (DataDirectory directory = DataDirectory.open(Path.of("/data"), LeveledEngine.NAME, disk, begun -> {})) {
            TableFiles files = new TableFiles(directory, options, new LevelCounters());
            TableHandle table = files.write(0, ENTRIES, writer -> {
                writer.add(bytes(1), 0, 1, bytes(1), 0, 1);
                writer.addTombstone(bytes(2), 0, 1);
                writer.addTombstone(bytes(3), 0, 1);
                writer.add(bytes(4), 0, 1, bytes(4), 0, 1);
            });
            List<TableInfo> all = new ArrayList<>(List.of(others));
            all.add(merged);
            Levels levels = Levels.of(all);
            Compaction compaction = new LeveledPicker(Settings.forMemtable(1 << 20))
                    .pickWithin(levels, KeyRange.all(), Long.MAX_VALUE)
                    .orElseThrow();
            LevelSet inputs = new LevelSet(levels, Map.of(0L, table, 1L, table, 2L, table), 0);

            List<TableHandle> outputs = new Merge(
                            compaction, files, KeyFilter.ALL, ReadTime.NOTHING_EXPIRES, _ -> false)
                    .run(inputs, KeyRange.all());

            List<String> entries = new ArrayList<>();
            for (TableHandle output : outputs) {
                addEntries(output, entries);
                output.table().close();
            }
            table.table().close();
            return entries;
        }
    }

    private static void addEntries(TableHandle table, List<String> entries) throws IOException {
        try (EntryCursor cursor = table.table().ascending(KeyRange.all())) {
            while (cursor.next()) {
                String key = String.valueOf(cursor.keyArray()[cursor.keyOffset()]);
                entries.add(
                        cursor.isTombstone()
                                ? key + " deleted"
                                : key + "=" + cursor.valueArray()[cursor.valueOffset()]);
            }
        }
    }

    /** Returns a second table with the same keys, so that there is something to merge. */
    private static TableInfo other() {
        return new TableInfo(1, 0, 1, 1, ENTRIES, 0, bytes(0), bytes(ENTRIES - 1));
    }

    private static byte[] bytes(int key) {
        return new byte[] {(byte) key};
    }
}
