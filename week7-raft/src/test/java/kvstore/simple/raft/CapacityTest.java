package kvstore.simple.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import org.junit.jupiter.api.Test;

class CapacityTest {
    @Test
    void fullStateAdmitsWritesAgainAfterADeletion() throws IOException {
        try (KeyValueStore state = new SimpleMapEngine()
                .open(Path.of("/state"), StoreOptions.defaults().withDisk(new SimulatedDisk()))) {
            Capacity capacity = new Capacity(state);
            byte[] half = new byte[(int) Capacity.MAX_BYTES / 2];
            for (byte key = 0; key < 2; key++) {
                assertThat(capacity.admits(half.length)).isTrue();
                state.put(new byte[] {key}, half);
            }
            assertThat(capacity.admits(half.length)).isFalse();

            state.delete(new byte[] {0});

            assertThat(capacity.admits(1)).isTrue();
        }
    }
}
