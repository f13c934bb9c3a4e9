package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.Durability;
import kvstore.directory.FileNames;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

class SimpleSwitchTest {
    /** Its executor drops every run, so each flush begins as late as possible: when a writer waits for it. */
    private static final SimpleLsmFactory LATE_FLUSHES = new SimpleLsmFactory(_ -> {});

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void engineLeavesItsFlushesToTheExecutor() throws IOException {
        try (ManagedStore _ = withAFrozenMemtable()) {
            assertThat(disk.list(DATA)).doesNotContain(FileNames.table(0));
        }
        assertThat(disk.list(DATA)).as("after close").contains(FileNames.table(0));
    }

    @Test
    void interruptedFlushIsRecoveredWithBackgroundWorkSwitchedOff() throws IOException {
        try (ManagedStore _ = withAFrozenMemtable()) {
            SimulatedDisk killed = disk.history().killedAfter(disk.operationCount());

            assertThat(killed.list(DATA)).contains(FileNames.sealedLog(2));
            try (ManagedStore store = ManagedStore.open(new SimpleLsmFactory(), DATA, killed, 1, Durability.OS)) {
                assertThat(store.get(bytes("a"))).isEqualTo(bytes("1"));
            }
        }
    }

    @Test
    void readsMatchTheModel() throws IOException {
        StoreContract.of(LATE_FLUSHES, Setting.seed()).checkReopening(TestData.keys());
    }

    private ManagedStore withAFrozenMemtable() throws IOException {
        ManagedStore store = ManagedStore.open(LATE_FLUSHES, DATA, disk, 1, Durability.OS);
        store.put(bytes("a"), bytes("1"));
        store.put(bytes("b"), bytes("2"));
        return store;
    }
}
