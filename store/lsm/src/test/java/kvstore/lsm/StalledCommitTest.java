package kvstore.lsm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TransactionTimeoutException;
import kvstore.io.AppendFile;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Transactions that commit during a write stall. */
class StalledCommitTest {
    private static final int MEMTABLE_BYTES = 64 << 10;
    private static final byte[] LATE = {9};

    private final CompletableFuture<Boolean> flushesMayRun = new CompletableFuture<>();

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void timeoutEndsTheWaitOfALeaderAndOfAFollower() throws Exception {
        StoreOptions options =
                StoreOptions.defaults().withMemtableBytes(MEMTABLE_BYTES).withDisk(new SlowTables());
        try (KeyValueStore store = StorageEngine.named("lsm").open(Path.of("/store"), options)) {
            FutureTask<Boolean> plainWrite = new FutureTask<>(() -> {
                store.put(new byte[] {8}, new byte[0]);
                return true;
            });
            try {
                for (byte i = 0; i <= Throttle.MAX_FROZEN; i++) {
                    store.put(new byte[] {i}, new byte[MEMTABLE_BYTES]);
                }
                assertTimesOut(store);
                Thread leader = Thread.startVirtualThread(plainWrite);
                Eventually.isTrue(() -> leader.getState() == Thread.State.WAITING);
                assertTimesOut(store);
            } finally {
                flushesMayRun.complete(true);
            }

            assertThat(plainWrite.get()).isTrue();
            assertThat(store.get(LATE)).isNull();
        }
    }

    private static void assertTimesOut(KeyValueStore store) {
        assertThatThrownBy(() -> store.runInTransaction(Duration.ofMillis(100), txn -> txn.put(LATE, LATE)))
                .isInstanceOf(TransactionTimeoutException.class);
    }

    private final class SlowTables extends ForwardingDisk {
        SlowTables() {
            super(new SimulatedDisk());
        }

        @Override
        public AppendFile create(Path file) throws IOException {
            if (file.toString().contains("sstable_")) {
                flushesMayRun.join();
            }
            return super.create(file);
        }
    }
}
