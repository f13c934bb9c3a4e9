package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.CheckpointMode;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.base.HeapGauge;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the heap usage of indexes and filters. */
class TableMemoryTest {
    private static final int KEYS = 5_000;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private final StoreResources shared = StoreResources.create(8 << 20, 8 << 20, 1);
    private final List<KeyValueStore> stores = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (KeyValueStore store : stores) {
            store.close();
        }
        shared.close();
    }

    @Test
    void hardLinksToATableNeedItsIndexOnce() throws IOException {
        KeyValueStore original = fill(open("original"), "a");
        long once = pinnedBytes(original);

        for (int i = 0; i < 8; i++) {
            link(original, "link" + i);
        }

        assertThat(pinnedBytes(original)).isPositive().isEqualTo(once);
    }

    @Test
    void linkStaysReadableAfterTheOriginalIsClosed() throws IOException {
        KeyValueStore original = fill(open("original"), "a");
        KeyValueStore link = link(original, "link");

        original.close();

        assertThat(pinnedBytes(link)).isPositive();
        assertThat(link.get(key(KEYS / 2))).asString(UTF_8).isEqualTo("a");
    }

    @Test
    void lastLinkReleasesTheIndex() throws IOException {
        KeyValueStore empty = open("empty");
        KeyValueStore original = fill(open("original"), "a");
        KeyValueStore link = link(original, "link");

        original.close();
        assertThat(pinnedBytes(empty)).isPositive();
        link.close();

        assertThat(pinnedBytes(empty)).isZero();
    }

    @Test
    void tablesWithEqualIndexesKeepTheirOwnValues() throws IOException {
        KeyValueStore one = fill(open("one"), "a");
        long once = pinnedBytes(one);
        KeyValueStore other = fill(open("other"), "b");

        assertThat(pinnedBytes(other)).isEqualTo(2 * once);
        assertThat(one.get(key(1))).asString(UTF_8).isEqualTo("a");
        assertThat(other.get(key(1))).asString(UTF_8).isEqualTo("b");
    }

    @Test
    void gaugeIncludesWhatASnapshotRetainsUntilItIsClosed() throws Exception {
        KeyValueStore store = fill(open("store"), "a");
        long indexBytes = pinnedBytes(store);
        long before = HeapGauge.RETAINED.bytes();

        try (Snapshot snapshot = store.snapshot()) {
            fill(store, "b").compact(KeyRange.all());

            long memtableBytes = store.stats().value("pinned_memtable_size").orElseThrow();
            assertThat(memtableBytes).isPositive();
            assertThat(HeapGauge.RETAINED.bytes() - before).isGreaterThanOrEqualTo(memtableBytes + indexBytes);
            assertThat(snapshot.get(key(1))).asString(UTF_8).isEqualTo("a");
        }
        Eventually.isTrue(() -> HeapGauge.RETAINED.bytes() == before);
    }

    private KeyValueStore open(String name) throws IOException {
        KeyValueStore store = StorageEngine.named("leveled")
                .open(
                        directory.resolve(name),
                        StoreOptions.defaults().withDurability(Durability.NONE).withResources(shared));
        stores.add(store);
        return store;
    }

    private KeyValueStore link(KeyValueStore original, String name) throws IOException {
        original.checkpoint(directory.resolve(name), CheckpointMode.HARD_LINK);
        return open(name);
    }

    private static KeyValueStore fill(KeyValueStore store, String value) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            store.put(key(i), value.getBytes(UTF_8));
        }
        store.flush();
        return store;
    }

    private static byte[] key(int number) {
        return ("key" + (100_000 + number)).getBytes(UTF_8);
    }

    private static long pinnedBytes(KeyValueStore store) {
        return store.stats().value("cache_pinned").orElseThrow();
    }
}
