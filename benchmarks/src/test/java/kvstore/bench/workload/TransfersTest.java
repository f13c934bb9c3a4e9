package kvstore.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

class TransfersTest {
    @Test
    void verificationAcceptsCommittedTransfersAndRejectsAWrongBalance() throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        try (KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/bank"), options)) {
            Transfers transfers = Transfers.among(130, new Transfers.StoreBank(store));
            assertThat(transfers.perSecond(2, 0.01)).isPositive();
            transfers.verify();

            byte[] key = Keys.inOrder(129);
            store.put(key, Transfers.add(store.get(key), 1));

            assertThatThrownBy(transfers::verify).hasMessageStartingWith("account 129 has the balance");
        }
    }
}
