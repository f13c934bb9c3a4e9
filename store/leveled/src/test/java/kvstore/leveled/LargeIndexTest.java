package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.CompactionStrategy;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a store whose indexes and filters are more than ten times as large as its cache. */
class LargeIndexTest {
    private static final int KEYS = 40_000;
    private static final long CACHE_BYTES = 120_000;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @ParameterizedTest
    @EnumSource
    void storeOpensReadsWritesAndCompactsWithinItsCache(CompactionStrategy strategy) throws IOException {
        try (KeyValueStore store = open(strategy, 64 << 20)) {
            for (int i = 0; i < KEYS; i++) {
                store.put(key(i), value(i, "old"));
            }
            store.compact(KeyRange.all());
            assertHasAll(store, "old");
            assertThat(stat(store, "index_size")).isGreaterThan(10 * CACHE_BYTES);
        }

        try (KeyValueStore store = open(strategy, CACHE_BYTES)) {
            for (int i = 0; i < KEYS; i += 10) {
                assertThat(store.get(key(i))).isEqualTo(value(i, "old"));
                store.put(key(i), value(i, "new"));
            }
            store.flush();
            assertHasAll(store, "new");
            store.compact(KeyRange.all());
            assertHasAll(store, "new");

            assertThat(stat(store, "index_size")).isLessThanOrEqualTo(CACHE_BYTES);
        }
    }

    private static void assertHasAll(KeyValueStore store, String everyTenth) throws IOException {
        int i = 0;
        try (Cursor cursor = store.scan(KeyRange.all())) {
            for (; cursor.next(); i++) {
                assertThat(cursor.value()).isEqualTo(value(i, i % 10 == 0 ? everyTenth : "old"));
                if (i % 31 == 0) {
                    assertThat(store.get(key(i))).isEqualTo(cursor.value());
                }
            }
        }
        assertThat(i).isEqualTo(KEYS);
    }

    private KeyValueStore open(CompactionStrategy strategy, long cacheBytes) throws IOException {
        return new LeveledEngine()
                .open(
                        directory,
                        StoreOptions.defaults()
                                .withDurability(Durability.NONE)
                                .withMemtableBytes(4 << 20)
                                .withBlockCacheBytes(cacheBytes)
                                .withCompaction(strategy)
                                .withTables(TableOptions.DEFAULTS.withBlockBytes(TableOptions.MIN_BLOCK_BYTES)));
    }

    private static long stat(KeyValueStore store, String name) {
        return store.stats().value(name).orElseThrow();
    }

    private static byte[] key(int i) {
        return ("key" + (100_000 + i)).getBytes(UTF_8);
    }

    /** Fills a block. */
    private static byte[] value(int i, String version) {
        return Arrays.copyOf((version + i).getBytes(UTF_8), 200);
    }
}
