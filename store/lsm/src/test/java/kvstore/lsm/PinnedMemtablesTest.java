package kvstore.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

/** A flushed memtable stays intact, and counts as used memory, for as long as a snapshot retains it. */
class PinnedMemtablesTest {
    private static final int VALUE_BYTES = 1 << 20;
    private static final int KEYS = 64;

    @Test
    void theStatisticsIncludeAPinnedMemtable() throws IOException {
        try (KeyValueStore store = open(StoreOptions.defaults())) {
            Snapshot snapshot = pinMemtable(store);
            assertThat(store.stats().value("pinned_memtable_size").orElseThrow())
                    .isGreaterThan(VALUE_BYTES);

            snapshot.close();
            assertThat(store.stats().value("pinned_memtable_size")).hasValue(0);
        }
    }

    @Test
    void theSharedBudgetIncludesAPinnedMemtable() throws Exception {
        try (StoreResources shared = StoreResources.create(1 << 20, 64 << 20, 1);
                KeyValueStore store = open(StoreOptions.defaults().withResources(shared))) {
            Snapshot snapshot = pinMemtable(store);
            assertThat(shared.memtableBytes()).isGreaterThan(VALUE_BYTES);

            snapshot.close();
            Eventually.isTrue(() -> shared.memtableBytes() < VALUE_BYTES);
        }
    }

    @Test
    void laterMemtablesDoNotReuseTheMemoryOfAPinnedOne() throws IOException {
        try (KeyValueStore store = open(StoreOptions.defaults().withDurability(Durability.NONE))) {
            fillFullChunks(store, 1);
            try (Snapshot snapshot = store.snapshot()) {
                store.flush();
                fillFullChunks(store, 2);

                for (byte key = 0; key < KEYS; key++) {
                    assertThat(Arrays.equals(snapshot.get(new byte[] {key}), valueOf(1)))
                            .as("the snapshot's value of key %d is unchanged", key)
                            .isTrue();
                }
            }
        }
    }

    private static void fillFullChunks(KeyValueStore store, int filler) throws IOException {
        for (byte key = 0; key < KEYS; key++) {
            store.put(new byte[] {key}, valueOf(filler));
        }
    }

    private static byte[] valueOf(int filler) {
        byte[] value = new byte[VALUE_BYTES / 8];
        Arrays.fill(value, (byte) filler);
        return value;
    }

    private static Snapshot pinMemtable(KeyValueStore store) throws IOException {
        store.put(new byte[] {1}, new byte[VALUE_BYTES]);
        Snapshot snapshot = store.snapshot();
        store.flush();
        return snapshot;
    }

    private static KeyValueStore open(StoreOptions options) throws IOException {
        return StorageEngine.named("lsm").open(Path.of("/data"), options.withDisk(new SimulatedDisk()));
    }
}
