package kvstore.simple.map;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.Durability;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.check.StoreContract;
import org.junit.jupiter.api.Test;

class SimpleMapTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void readsMatchTheModel() throws IOException {
        StoreContract.of(new SimpleMapFactory(), Setting.seed()).checkReopening(TestData.keys());
    }

    @Test
    void writeWhoseFsyncFailsIsInvisible() throws IOException {
        try (ManagedStore store = open(Durability.SYNC)) {
            disk.inject(Fault.at(1).on(OperationKind.FORCE));

            assertThatThrownBy(() -> store.put(bytes("a"), bytes("1")), "write must fsync if sync is set")
                    .isInstanceOf(IOException.class);
            assertThat(store.get(bytes("a"))).isNull();
        }
    }

    @Test
    void writeWithoutSyncDoesNotFsync() throws IOException {
        try (ManagedStore store = open(Durability.OS)) {
            store.put(bytes("a"), bytes("1"));

            assertThat(store.picture().log().forcedOperation())
                    .as("fsynced operations")
                    .isZero();
        }
    }

    @Test
    void flushDropsOverwrittenValuesFromTheLog() throws IOException {
        try (ManagedStore store = open(Durability.OS)) {
            store.put(bytes("a"), new byte[10_000]);
            store.put(bytes("a"), bytes("1"));
            store.flush();

            assertThat(store.picture().log().bytes()).as("size of the log").isLessThan(10_000);
        }
    }

    private ManagedStore open(Durability durability) throws IOException {
        return ManagedStore.open(new SimpleMapFactory(), DATA, disk, Long.MAX_VALUE, durability);
    }
}
