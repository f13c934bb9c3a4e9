package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cursors and snapshots that an application never closes. */
class ForgottenReadersTest {
    private static final Path DIRECTORY = Path.of("/store");
    private static final byte[] KEY = {1};

    private final SimulatedDisk disk = new SimulatedDisk();

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void unreachableReadersAreReleasedAndAReachableOneIsNot(String engine) throws Exception {
        try (KeyValueStore store = open(engine)) {
            rewrite(store, 1);
            Snapshot kept = store.snapshot();
            rewrite(store, 2);
            forgetACursorAndASnapshot(store);
            rewrite(store, 3);

            Eventually.isTrue(() -> afterCollection(stat(store, "open_views") == 1));

            assertThat(kept.get(KEY)).containsExactly(1);
            kept.close();
            assertThat(stat(store, "open_views")).isZero();
        }
    }

    @Test
    void unreachableReadersStopRetainingTablesAndMemtables() throws Exception {
        try (KeyValueStore store = open("leveled")) {
            rewrite(store, 1);
            forgetACursorAndASnapshot(store);
            rewrite(store, 2);
            store.compact(KeyRange.all());

            Eventually.isTrue(() -> afterCollection(tables().size() == 1 && stat(store, "pinned_memtable_size") == 0));

            assertThat(stat(store, "pinned_table_size")).isZero();
        }
    }

    @Test
    void closingTheStoreDeletesTheTablesThatACursorRetains() throws IOException {
        KeyValueStore store = open("leveled");
        rewrite(store, 1);
        long tableBytes = stat(store, "table_size");
        try (Cursor _ = store.scan(KeyRange.all())) {
            rewrite(store, 2);
            store.compact(KeyRange.all());
            assertThat(stat(store, "open_views")).isOne();
            assertThat(stat(store, "pinned_table_size")).isEqualTo(tableBytes);
            assertThat(tables()).hasSize(2);

            store.close();

            assertThat(tables()).hasSize(1);
        }
        assertThat(disk.openFiles()).isZero();
    }

    @Test
    void unreachableReadersOfAClosedStoreCloseTheirFiles() throws Exception {
        KeyValueStore store = open("leveled");
        rewrite(store, 1);
        forgetACursorAndASnapshot(store);
        store.close();

        Eventually.isTrue(() -> afterCollection(disk.openFiles() == 0));

        store.close(); // the store was reachable all the time
    }

    private static void forgetACursorAndASnapshot(KeyValueStore store) throws IOException {
        assertThat(store.scan(KeyRange.all()).next()).isTrue();
        assertThat(store.snapshot().get(KEY)).isNotNull();
    }

    private static void rewrite(KeyValueStore store, int value) throws IOException {
        store.put(KEY, new byte[] {(byte) value});
        store.flush();
    }

    /** Requests a garbage collection unless the condition holds. */
    private static boolean afterCollection(boolean condition) {
        if (!condition) {
            System.gc();
        }
        return condition;
    }

    private static long stat(KeyValueStore store, String name) {
        return store.stats().value(name).orElseThrow();
    }

    private List<Long> tables() throws IOException {
        return FileNames.numbers(disk.list(DIRECTORY), FileNames::tableNumber);
    }

    private KeyValueStore open(String engine) throws IOException {
        return StorageEngine.named(engine)
                .open(DIRECTORY, StoreOptions.defaults().withDisk(disk));
    }
}
