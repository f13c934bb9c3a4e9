package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.Durability;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Budget;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.check.StoreContract;
import kvstore.simple.check.WriteWorkload;
import kvstore.watch.StorePicture.TablePart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

class WriteBudgetTest {
    /** The most tables that a get may have to search. Without this limit, the best policy would never compact. */
    private static final int MAX_SEARCHED_TABLES = 10;

    private static final SimpleLeveledFactory TIERED =
            new SimpleLeveledFactory(Settings.DEFAULTS.withCompaction(Settings.Compaction.TIERED), null);

    private final StoreContract check = StoreContract.of(TIERED, Setting.seed());

    @Test
    void readsMatchTheModel() throws IOException {
        check.checkReopening(TestData.keys());
    }

    @Test
    void powerCutLosesNoAcknowledgedWrite() throws IOException {
        check.checkPowerCuts(true);
    }

    @Test
    void bytesWrittenAreWithinTheBudgetAndReadsStayCheap(TestReporter reporter) throws IOException {
        for (WriteWorkload workload : WriteWorkload.values()) {
            SimulatedDisk disk = new SimulatedDisk();
            MergeTrace trace = new MergeTrace(disk);
            try (ManagedStore store =
                    ManagedStore.open(TIERED, DATA, trace, WriteWorkload.MEMTABLE_BYTES, Durability.OS)) {
                double measured = run(workload, disk, trace, store);

                new Budget(workload.unit(), workload.limit(), workload.tuned(), "tuned store (tiered)")
                        .check(reporter, measured);
            } catch (AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + trace.report(), e);
            }
        }
    }

    /** Checks the levels after each flush, and all keys at the end. Returns the bytes written per byte. */
    private static double run(WriteWorkload workload, SimulatedDisk disk, MergeTrace trace, ManagedStore store)
            throws IOException {
        NavigableMap<byte[], KeyValue> lastWrites = new TreeMap<>(Bytes::compare);
        double measured = workload.run(disk, batch -> {
            int flushes = trace.flushCount();
            store.write(batch);
            batch.forEach(entry -> lastWrites.put(entry.key(), entry));
            if (trace.flushCount() > flushes) {
                checkShape(store.picture().tables());
            }
        });
        for (KeyValue latest : lastWrites.values()) {
            assertThat(new KeyValue(latest.key(), store.get(latest.key())))
                    .as("get after the last write")
                    .isEqualTo(latest);
        }
        return measured;
    }

    /** @param tables level by level, and from level 1 on in key order */
    private static void checkShape(List<TablePart> tables) {
        int searched = 0;
        for (int i = 0; i < tables.size(); i++) {
            TablePart table = tables.get(i);
            if (i == 0
                    || table.level() == 0
                    || table.level() != tables.get(i - 1).level()) {
                searched++;
            } else if (tables.get(i - 1).lastKey().compareTo(table.firstKey()) >= 0) {
                throw new AssertionError(
                        "tables overlap on level " + table.level() + ": " + tables.subList(i - 1, i + 1));
            }
        }
        assertThat(searched)
                .as("tables that a get may search: those of level 0, and one for each other level in use")
                .isLessThanOrEqualTo(MAX_SEARCHED_TABLES);
    }
}
