package kvstore.simple.lsm;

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

class SimpleLsmTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void readsMatchTheModel() throws IOException {
        StoreContract.of(new SimpleLsmFactory(), Setting.seed()).checkReopening(TestData.keys());
    }

    @Test
    void tombstoneInTheMemtableHidesAFlushedValue() throws IOException {
        try (ManagedStore store = open()) {
            store.put(bytes("a"), bytes("1"));
            store.flush();
            store.delete(bytes("a"));

            assertThat(store.get(bytes("a"))).isNull();
        }
    }

    @Test
    void writeWhoseFsyncFailsIsInvisible() throws IOException {
        try (ManagedStore store = open()) {
            disk.inject(Fault.at(1).on(OperationKind.FORCE));

            assertThatThrownBy(() -> store.put(bytes("a"), bytes("1"))).isInstanceOf(IOException.class);
            assertThat(store.get(bytes("a")))
                    .as("a write that was applied before its fsync")
                    .isNull();
        }
    }

    private ManagedStore open() throws IOException {
        return ManagedStore.open(new SimpleLsmFactory(), DATA, disk, Long.MAX_VALUE, Durability.SYNC);
    }
}
