package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that flushes and compactions leave their blocks in the cache. */
class WarmCacheTest {
    /** Their blocks take about 230 KB. */
    private static final int KEYS = 2_000;

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void getsAfterAFlushNeverMiss() throws IOException {
        try (KeyValueStore store = withTwoTables(1_000_000)) {
            assertThat(missesOfGets(store)).isZero();
        }
    }

    /** The smaller cache cannot hold the compaction's inputs and outputs at once. */
    @ParameterizedTest
    @ValueSource(longs = {300_000, 1_000_000})
    void getsAfterACompactionNeverMissIfTheDataFits(long cacheBytes) throws IOException {
        try (KeyValueStore store = withTwoTables(cacheBytes)) {
            store.compact(KeyRange.all());

            assertThat(stat(store, "compactions")).isPositive();
            assertThat(missesOfGets(store)).isZero();
            assertThat(stat(store, "cache_evictions")).isZero();
        }
    }

    @Test
    void failedCompactionReturnsItsCacheSpace() throws IOException {
        try (KeyValueStore store = withTwoTables(1_000_000)) {
            long before = stat(store, "cache_size");
            disk.inject(Fault.at(1).on(OperationKind.FORCE).onFile(FileNames.temporary(FileNames.table(2))));

            assertThatThrownBy(() -> store.compact(KeyRange.all())).hasMessageContaining("the compaction failed");

            assertThat(stat(store, "cache_size")).isEqualTo(before);
        }
    }

    @Test
    @LongTest
    void storesWithSeparateCachesLeaveTheHeapToTheirMemtables() throws IOException {
        long limit = Runtime.getRuntime().maxMemory() / 32;
        byte[] value = new byte[64 << 10];
        StoreOptions options = StoreOptions.defaults()
                .withDisk(disk)
                .withDurability(Durability.OS)
                .withBlockCacheBytes(4 * limit);
        try (KeyValueStore first = withTwoTables(1_000_000);
                KeyValueStore second = StorageEngine.named("leveled").open(Path.of("/second"), options)) {
            for (int i = 0; i < limit * 3 / 2 / value.length; i++) {
                second.put(key(i), value);
            }
            second.flush();

            assertThat(stat(first, "cache_size") + stat(second, "cache_size")).isBetween(limit / 2, limit * 11 / 10);
        }
    }

    private KeyValueStore withTwoTables(long cacheBytes) throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDisk(disk)
                .withDurability(Durability.OS)
                .withBlockCacheBytes(cacheBytes);
        KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/data"), options);
        for (int table = 0; table < 2; table++) {
            for (int i = table; i < KEYS; i += 2) {
                store.put(key(i), Arrays.copyOf(key(i), 100));
            }
            store.flush();
        }
        return store;
    }

    private static long missesOfGets(KeyValueStore store) throws IOException {
        long before = stat(store, "cache_misses");
        for (int i = 0; i < KEYS; i++) {
            assertThat(store.get(key(i))).isEqualTo(Arrays.copyOf(key(i), 100));
        }
        return stat(store, "cache_misses") - before;
    }

    private static long stat(KeyValueStore store, String name) {
        return store.stats().value(name).orElseThrow();
    }

    private static byte[] key(int i) {
        return ("key" + (100_000 + i)).getBytes(UTF_8);
    }
}
