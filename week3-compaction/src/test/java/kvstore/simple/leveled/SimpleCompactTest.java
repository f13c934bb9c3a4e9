package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kvstore.directory.DataDirectory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.check.StoreContract;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.lsm.SSTable;
import org.junit.jupiter.api.Test;

class SimpleCompactTest {
    private static final int TABLE_BYTES = 1000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);
    private final LeveledTables tables = new LeveledTables(directory, TABLE_BYTES, Settings.DEFAULTS, Runnable::run);

    @Test
    void tombstonesAreDroppedOnlyIfThePlanAllowsIt() throws IOException {
        tables.addToLevel0(EntryIterator.of(List.of(put("a", "1"))));
        tables.addToLevel0(EntryIterator.of(List.of(tombstone("a"))));

        tables.compact(new CompactionPlan(tables.version().tables(), 1, false));
        assertThat(tables.get(bytes("a"))).isEqualTo(tombstone("a"));
        tables.compact(new CompactionPlan(tables.version().tables(), 2, true));
        assertThat(SSTable.numbersIn(directory))
                .as("table files after everything was deleted")
                .isEmpty();
    }

    @Test
    void outputIsSplitIntoTablesOfAboutTheTargetSize() throws IOException {
        List<KeyValue> entries = entriesOf100Bytes(0, 105);
        tables.addToLevel0(EntryIterator.of(entries));
        tables.compact(new CompactionPlan(tables.version().tables(), 3, true));

        assertThat(tables.version().level(3)).hasSizeBetween(7, 15);
        assertThat(new MergeIterator(tables.scans(Bytes.EMPTY)).toList()).isEqualTo(entries);
    }

    @Test
    void crashLeavesEitherTheInputsOrTheOutputsListed() throws IOException {
        tables.addToLevel0(EntryIterator.of(entriesOf100Bytes(0, 25)));
        Map<Long, Integer> before = ManifestFile.read(directory);
        int start = disk.operationCount();
        tables.compact(new CompactionPlan(tables.version().tables(), 1, true));
        Map<Long, Integer> after = ManifestFile.read(directory);

        for (int kill = start; kill <= disk.operationCount(); kill++) {
            assertThat(ManifestFile.read(directory(disk.history().killedAfter(kill))))
                    .as("level of each listed table after a crash")
                    .isIn(before, after);
        }
    }

    @Test
    void noLevelIsTooLargeAfterAFlush() throws IOException {
        for (int flush = 0; flush < 20; flush++) {
            tables.addToLevel0(EntryIterator.of(entriesOf100Bytes(flush * 25, 30)));
            tables.compactWhileNeeded();

            assertThat(CompactionPlan.pick(tables.version(), TABLE_BYTES))
                    .as("pending compaction")
                    .isNull();
        }
    }

    @Test
    void invalidPlanIsRefusedAndChangesNothing() throws IOException {
        tables.addToLevel0(EntryIterator.of(List.of(put("a", "1"))));
        tables.compact(new CompactionPlan(tables.version().tables(), 2, true));
        tables.addToLevel0(EntryIterator.of(List.of(put("a", "2"))));
        tables.addToLevel0(EntryIterator.of(List.of(tombstone("a"))));
        List<Table> all = tables.version().tables();
        List<Table> level0 = tables.version().level(0);
        long before = disk.contentsHash();

        Map.of(
                        new CompactionPlan(all, Version.LEVELS, true), "output level is not 1 to 6",
                        new CompactionPlan(all, 0, true), "output level is not 1 to 6",
                        new CompactionPlan(all.reversed(), 2, true), "not newest first",
                        new CompactionPlan(List.of(all.get(2), all.get(2)), 3, true), "listed twice",
                        new CompactionPlan(all.subList(0, 1), 1, false), "leaves out table 2 on level 0",
                        new CompactionPlan(level0, 2, false), "leaves out table 1 on level 2",
                        new CompactionPlan(level0, 3, false), "leaves out table 1 on level 2",
                        new CompactionPlan(level0, 1, true), "drops tombstones")
                .forEach((plan, problem) ->
                        assertThatThrownBy(() -> tables.compact(plan)).hasMessageContaining(problem));
        assertThat(disk.contentsHash()).isEqualTo(before);
    }

    @Test
    void readsMatchTheModel() throws IOException {
        StoreContract.of(new SimpleLeveledFactory(), Setting.seed()).checkReopening(TestData.keys());
    }

    private static List<KeyValue> entriesOf100Bytes(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> put("k" + (1000 + i), "x".repeat(95)))
                .toList();
    }
}
