package kvstore.outages;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Stops a single server under its clients, and restarts it on what a power loss would have left on its disk. */
@LongTest
@Timeout(1_200)
class RestartedServerIT {
    private static final String HOST = "127.0.0.1";
    private static final String ENGINE = "leveled";

    private final Random random = new Random(Setting.seed());
    private SimulatedDisk disk = new SimulatedDisk();

    @FunctionalInterface
    private interface Work {
        void run() throws Exception;
    }

    @Test
    @DisplayName("P23: transactions are strictly serializable across restarts of their server")
    void transactionsAreSerializableAcrossRestarts() throws Exception {
        int port = FreePorts.one();
        int restarts = Sample.of(3, 6, 100);
        try (TransactionClients clients = new TransactionClients(
                "list", random.nextLong(), timeout -> KvClient.connect(HOST + ":" + port, timeout))) {
            serve(port, clients::awaitFirstWrite);
            for (int i = 1; i < restarts; i++) {
                serve(port, clients::awaitAnswers);
            }
            serve(port, () -> {
                clients.awaitAnswers();
                System.out.println("%d restarts of a server, %s".formatted(restarts, clients.check()));
            });
        }
    }

    @SuppressWarnings("try")
    private void serve(int port, Work work) throws Exception {
        StoreOptions options = StoreOptions.defaults().withDisk(disk);
        try (KeyValueStore store = StorageEngine.named(ENGINE).open(Path.of("/data"), options);
                ServedStore service = new ServedStore(store, ENGINE)) {
            try (KvServer server = KvServer.start(service, HOST, port)) {
                work.run();
            }
            DiskHistory history = disk.history();
            List<CrashState> states = history.statesAfter(history.operations().size(), 3);
            disk = states.get(random.nextInt(states.size())).disk();
        }
    }
}
