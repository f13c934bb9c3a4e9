package kvstore.lsm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.WriteBatchInternal;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Scans skip runs of tombstones, and never a live key. */
class DeletedRunsTest {
    private static final KeyRange ALL = KeyRange.all();

    private final DeletedRuns runs = new DeletedRuns();

    @Test
    void aRunIsSkippedOnlyAfterASecondScanHasConfirmedIt() {
        runs.scanned(ALL, 0, key(50));
        assertThat(runs.trim(ALL, 0)).isEqualTo(ALL);

        runs.scanned(ALL, 0, key(50));
        assertThat(runs.trim(ALL, 0)).isEqualTo(KeyRange.of(key(50), null));
    }

    @Test
    void aScanThatMissedAPutCannotConfirmARun() {
        put(key(20), 1);
        runs.scanned(ALL, 0, key(50));
        runs.scanned(ALL, 0, key(50));

        assertThat(runs.trim(ALL, 1)).isEqualTo(ALL);
    }

    @Test
    void aPutDuringTheConfirmingScanTruncatesTheRun() {
        runs.scanned(ALL, 0, key(50));
        put(key(20), 1);
        runs.scanned(ALL, 0, key(50));

        assertThat(runs.trim(ALL, 1)).isEqualTo(KeyRange.of(key(20), null));
    }

    @Test
    void anOlderSnapshotDoesNotSkipARun() {
        runs.scanned(ALL, 7, key(50));
        runs.scanned(ALL, 7, key(50));

        assertThat(runs.trim(ALL, 6)).isEqualTo(ALL);
    }

    @Test
    @LongTest
    void scansOfAQueueWithRandomReinsertionsMatchAModel() throws IOException {
        Random random = new Random(Setting.seed());
        NavigableSet<Integer> live = new TreeSet<>();
        try (KeyValueStore store = open()) {
            for (int tail = 1; tail < 3000; tail++) {
                int put = random.nextInt(100) == 0 ? random.nextInt(tail) : tail;
                store.put(key(put), key(put));
                live.add(put);
                try (Snapshot before = store.snapshot()) {
                    int head = live.first();
                    live.remove(head);
                    store.delete(key(head));
                    int from = random.nextBoolean() ? 0 : random.nextInt(tail);

                    assertThat(first(store, from)).as("from %d", from).isEqualTo(live.ceiling(from));
                    assertThat(first(before, 0)).as("in a snapshot").isEqualTo(head);
                }
            }
        }
    }

    @Test
    @LongTest
    void aKeyPutIntoARunIsVisibleDespiteConcurrentScans() throws Exception {
        try (KeyValueStore store = open()) {
            for (int i = 0; i < 100; i++) {
                store.delete(key(i));
            }
            FutureTask<Boolean> writer = new FutureTask<>(() -> {
                for (int i = 0; i < 2000; i++) {
                    store.put(key(i % 50), key(i));
                    assertThat(first(store, 0)).isEqualTo(i % 50);
                    store.delete(key(i % 50));
                }
                return true;
            });
            new Thread(writer).start();
            while (!writer.isDone()) {
                first(store, 0);
            }
            assertThat(writer.get()).isTrue();
        }
    }

    private void put(byte[] key, long sequence) {
        runs.writing(List.of(WriteBatchInternal.operations(new WriteBatch().put(key, key))), sequence - 1);
    }

    private static KeyValueStore open() throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDisk(new SimulatedDisk()).withDurability(Durability.OS);
        return StorageEngine.named("lsm").open(Path.of("/data"), options.withMemtableBytes(64 << 10));
    }

    private static @Nullable Integer first(Reader reader, int from) throws IOException {
        try (Cursor cursor = reader.scan(KeyRange.of(key(from), null))) {
            return cursor.next() ? Integer.parseInt(new String(cursor.key(), UTF_8)) - 10_000 : null;
        }
    }

    private static byte[] key(int number) {
        return Integer.toString(10_000 + number).getBytes(UTF_8);
    }
}
