package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.CompactionStrategy;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.io.ReadFile;
import kvstore.table.BlockTable;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens a store that release 0.7.0 wrote, with two tables of format 2 that have many blocks. The newer table overwrites
 * and deletes keys of the older one. Never regenerate the archive.
 */
class ReleasedTablesTest {
    private static final int KEYS = 4_000;
    private static final StoreOptions OPTIONS =
            StoreOptions.defaults().withTables(TableOptions.DEFAULTS.withBlockBytes(256));

    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedDataTest.unpack("released-c1cfe453-tables.zip", directory);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10_000, 1 << 20})
    void everyKeyIsReadWhateverTheCacheSize(long cacheBytes) throws IOException {
        try (KeyValueStore store = open(OPTIONS.withoutCompaction().withBlockCacheBytes(cacheBytes))) {
            assertHasAll(store);
        }
    }

    @Test
    void tablesPassVerification() throws IOException {
        assertThat(StorageEngine.named("leveled").verify(directory, OPTIONS).sound())
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void compactionConvertsTheTables(CompactionStrategy strategy) throws IOException {
        assertThat(compact(OPTIONS.withCompaction(strategy))).containsOnly(true);
    }

    @Test
    void tablesKeepTheirFormatUntilPartitionsAreAllowed() throws IOException {
        assertThat(compact(OPTIONS.withPartitioning(() -> false))).containsOnly(false);
        assertThat(compact(OPTIONS)).as("a single table on the last level").containsOnly(true);
    }

    /** Returns whether each table is partitioned afterwards. */
    private List<Boolean> compact(StoreOptions options) throws IOException {
        try (KeyValueStore store = open(options)) {
            store.compact(KeyRange.all());
            assertHasAll(store);
            return arePartitioned(store);
        }
    }

    private List<Boolean> arePartitioned(KeyValueStore store) throws IOException {
        List<Boolean> partitioned = new ArrayList<>();
        for (TablePart table : store.picture().tables()) {
            try (ReadFile file = OPTIONS.disk().openRead(directory.resolve(table.name()))) {
                partitioned.add(BlockTable.isPartitioned(file));
            }
        }
        return partitioned;
    }

    private KeyValueStore open(StoreOptions options) throws IOException {
        return StorageEngine.named("leveled").open(directory, options);
    }

    private static void assertHasAll(KeyValueStore store) throws IOException {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            byte[] found = store.get(key(i).getBytes(UTF_8));
            assertThat(found == null ? null : new String(found, UTF_8)).isEqualTo(value(i));
            if (found != null) {
                expected.add(key(i) + "=" + value(i));
            }
        }
        List<String> scanned = new ArrayList<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                scanned.add(new String(cursor.key(), UTF_8) + "=" + new String(cursor.value(), UTF_8));
            }
        }
        assertThat(scanned).isEqualTo(expected);
    }

    private static String key(int i) {
        return "key" + (10_000 + i);
    }

    private static @Nullable String value(int i) {
        if (i < KEYS / 2 && i % 4 == 0) {
            return null;
        }
        return ((i < KEYS / 2 && i % 4 == 1 ? "new" : "old") + i).repeat(4);
    }
}
