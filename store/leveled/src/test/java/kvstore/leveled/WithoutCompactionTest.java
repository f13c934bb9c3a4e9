package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

class WithoutCompactionTest {
    /** With compaction enabled, this many level 0 tables would stall writes until they were merged. */
    private static final int TABLES = 40;

    @Test
    void tablesAreNotMergedAndWritersAreNotStalled() throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDisk(new SimulatedDisk())
                .withDurability(Durability.NONE)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withoutCompaction();
        try (KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/store"), options)) {
            for (int i = 0; i < TABLES; i++) {
                store.put(("k" + i).getBytes(UTF_8), new byte[100]);
                store.flush();
            }

            assertThat(store.picture().tables()).hasSize(TABLES);
            assertThat(store.stats().value("write_pressure")).hasValue(0);
            assertThatThrownBy(() -> store.compact(KeyRange.all())).hasMessageContaining("compaction has stopped");
        }
    }

    @Test
    void pauseFlushesNothingWithoutIdleCompaction() throws Exception {
        try (KeyValueStore steady = openAndWrite(StoreOptions.inMemory().withoutIdleCompaction());
                KeyValueStore usual = openAndWrite(StoreOptions.inMemory())) {
            Eventually.isTrue(() -> usual.stats().value("flushes").orElseThrow() == 1);

            assertThat(steady.stats().value("flushes")).hasValue(0);
        }
    }

    private static KeyValueStore openAndWrite(StoreOptions options) throws IOException {
        KeyValueStore store =
                StorageEngine.named("leveled").open(Path.of("/store"), options.withMemtableBytes(16 << 10));
        store.put("key".getBytes(UTF_8), new byte[4 << 10]);
        return store;
    }
}
