package kvstore.integration;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import kvstore.CompactionStrategy;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Budget;
import kvstore.simple.KeyValue;
import kvstore.simple.check.FsyncWorkload;
import kvstore.simple.check.WriteWorkload;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the workloads of the budget exercises on whole engines. Their history is too large for the unit tests' heap. */
class TunedBudgetsIT {
    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void mapNeedsTheFsyncsThatWeek1Reports() throws IOException {
        new Budget(FsyncWorkload.UNIT, FsyncWorkload.LIMIT, FsyncWorkload.TUNED)
                .checkTuned(fsyncsPerWrite(StorageEngine.named("map")), 0.2);
    }

    @Test
    void adapterPassesWritesThroughGroupCommit() throws IOException {
        assertThat(fsyncsPerWrite(new SimpleMapEngine())).isLessThanOrEqualTo(FsyncWorkload.LIMIT);
    }

    @ParameterizedTest
    @EnumSource(WriteWorkload.class)
    void tieredCompactionWritesTheBytesThatWeek3Reports(WriteWorkload workload) throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDisk(disk)
                .withDurability(Durability.OS)
                .withCompaction(CompactionStrategy.TIERED)
                .withoutIdleCompaction() // a pause of a second would add a small run, and change all later merges
                .withMemtableBytes(WriteWorkload.MEMTABLE_BYTES);
        try (KeyValueStore store = StorageEngine.named("leveled").open(DATA, options)) {
            double measured = workload.run(disk, batch -> {
                write(store, batch);
                awaitBackgroundWork(store);
            });

            new Budget(workload.unit(), workload.limit(), workload.tuned()).checkTuned(measured, 0.02);
        }
    }

    @Test
    void callerThatHoldsTheStoresLockDoesNotWaitForAGroup() throws Exception {
        try (KeyValueStore store =
                new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(disk))) {
            FutureTask<Boolean> other = new FutureTask<>(() -> {
                store.put(bytes("a"), bytes("second"));
                return true;
            });
            synchronized (store) {
                Thread leader = new Thread(other);
                leader.start();
                Eventually.isTrue(() -> leader.getState() == Thread.State.BLOCKED);
                store.put(bytes("a"), bytes("first"));
            }

            assertThat(other.get()).isTrue();
            assertThat(store.get(bytes("a"))).isEqualTo(bytes("second"));
        }
    }

    /** Without this, the compactions would depend on how far the writer is ahead of them. */
    private static void awaitBackgroundWork(KeyValueStore store) throws IOException {
        try {
            Eventually.isTrue(() -> store.stats().value("background_work").orElseThrow() == 0);
        } catch (Exception e) {
            throw new IOException("cannot wait for the background work", e);
        }
    }

    private double fsyncsPerWrite(StorageEngine engine) throws IOException {
        FsyncWorkload workload = new FsyncWorkload(disk);
        try (KeyValueStore store = engine.open(DATA, StoreOptions.defaults().withDisk(workload.disk()))) {
            return workload.run(batch -> write(store, batch));
        }
    }

    private static void write(KeyValueStore store, List<KeyValue> entries) throws IOException {
        WriteBatch batch = new WriteBatch();
        for (KeyValue entry : entries) {
            if (entry.value() == null) {
                batch.delete(entry.key());
            } else {
                batch.put(entry.key(), entry.value());
            }
        }
        store.write(batch);
    }
}
