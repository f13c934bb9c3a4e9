package kvstore.etcd.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cluster.state.Extension.Restore;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

class EtcdExtensionTest {
    @Test
    void restoredLeaseHasItsWholeTtlOnTheClockOfTheNewCluster() throws IOException {
        long clockMillis = 3_600_000;
        try (KeyValueStore source = newStore();
                KeyValueStore target = newStore()) {
            BulkLoader loader = new BulkLoader(source);
            loader.addLease(1, 60);
            var unusedKeys = loader.finish(2);

            var _ = new EtcdExtension()
                    .restore(source, target, new Restore(Map.of(), 1_000, Instant.now(), true, clockMillis));

            assertThat(new Leases(new MvccKeys(target, Budget.UNLIMITED)).find(1))
                    .extracting(lease -> lease.getDeadlineMillis())
                    .isEqualTo(clockMillis + 60_000);
        }
    }

    private static KeyValueStore newStore() throws IOException {
        return StorageEngine.named("leveled")
                .open(Path.of("/store"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }
}
