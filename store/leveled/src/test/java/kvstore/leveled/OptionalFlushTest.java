package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.DiskSpace;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.SimulatedDisk;
import kvstore.watch.StoreEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class OptionalFlushTest {
    private static final int VALUE_BYTES = 2 << 20;
    private static final int DISK_BYTES = 3 << 20;

    @Test
    void idleFlushThatDoesNotFitIsSkipped() throws Exception {
        SimulatedDisk simulated = new SimulatedDisk();
        simulated.limitBytes(DISK_BYTES);
        CompletableFuture<Boolean> considered = new CompletableFuture<>();
        List<StoreEvent> events = new CopyOnWriteArrayList<>();
        StoreOptions options = StoreOptions.defaults()
                .withMemtableBytes(4 << 20)
                .withDisk(new ForwardingDisk(simulated) {
                    @Override
                    public Optional<DiskSpace> space(Path directory) {
                        considered.complete(true);
                        return Optional.of(new DiskSpace(DISK_BYTES - simulated.usedBytes(), DISK_BYTES));
                    }
                })
                .withListener(event -> {
                    events.add(event);
                    if (event instanceof StoreEvent.WorkGivenUp) {
                        considered.complete(true);
                    }
                });
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);

        try (KeyValueStore store = new LeveledEngine().open(Path.of("/data"), options)) {
            store.put(new byte[] {1}, value);
            considered.get();
            store.put(new byte[] {2}, new byte[1]);
        }

        assertThat(events).noneMatch(StoreEvent.MemtableFrozen.class::isInstance);
    }
}
