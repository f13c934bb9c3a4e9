package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.check.ModelCheck;
import org.junit.jupiter.api.Test;

class SimpleLsmTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final StoreOptions options = StoreOptions.defaults().withDisk(disk);

    @Test
    void readsMatchTheModel() throws IOException {
        new ModelCheck(new SimpleLsmEngine(), TestData.keys(), Setting.seed()).checkReads();
    }

    @Test
    void tombstoneInTheMemtableHidesAFlushedValue() throws IOException {
        try (KeyValueStore store = new SimpleLsmEngine().open(DATA, options)) {
            store.put(bytes("a"), bytes("1"));
            store.flush();
            store.delete(bytes("a"));

            assertThat(store.get(bytes("a"))).isNull();
        }
    }

    @Test
    void writeWhoseFsyncFailsIsInvisible() throws IOException {
        try (KeyValueStore store = new SimpleLsmEngine().open(DATA, options)) {
            disk.inject(Fault.at(1).on(OperationKind.FORCE));

            assertThatThrownBy(() -> store.put(bytes("a"), bytes("1"))).isInstanceOf(IOException.class);
            assertThat(store.get(bytes("a")))
                    .as("a write that was applied before its fsync")
                    .isNull();
        }
    }
}
