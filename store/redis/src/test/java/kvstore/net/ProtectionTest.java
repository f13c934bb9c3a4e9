package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.redis.RedisServer;
import org.junit.jupiter.api.Test;

class ProtectionTest {
    @Test
    void serverBeyondLoopbackNeedsAnExplicitProtection() throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        try (KeyValueStore store = StorageEngine.named("map").open(Path.of("/data"), options);
                ServedStore service = new ServedStore(store, "map")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> KvServer.start(service, "0.0.0.0", 0).close())
                    .withMessageContaining("Protection.NONE");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RedisServer.start(service, "0.0.0.0", 0).close())
                    .withMessageContaining("Protection.NONE");
            try (KvServer server = KvServer.start(service, "127.0.0.1", 0, Protection.NONE)) {
                assertThat(server.port()).isPositive();
            }
        }
    }
}
