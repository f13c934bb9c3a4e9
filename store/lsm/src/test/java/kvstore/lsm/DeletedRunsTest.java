package kvstore.lsm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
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
import kvstore.internal.WriteBatchInternal;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Scans skip runs of tombstones, and never a live key. */
class DeletedRunsTest {
    private static final KeyRange ALL = KeyRange.all();
    private static final KeyRange FIRST_50 = KeyRange.of(null, key(50));

    private static final DeletedRuns.Version LATEST = new DeletedRuns.Version(Long.MAX_VALUE, Long.MAX_VALUE);

    private final DeletedRuns runs = new DeletedRuns();

    @Test
    void aRunIsSkippedOnlyAfterASecondScanHasConfirmedIt() {
        runs.scanned(FIRST_50, at(0));
        assertThat(runs.trim(ALL, false, at(0))).isEqualTo(ALL);

        runs.scanned(FIRST_50, at(0));
        assertThat(runs.trim(ALL, false, at(0))).isEqualTo(KeyRange.of(key(50), null));
    }

    @Test
    void aScanThatMissedAPutCannotConfirmARun() {
        put(key(20), 1);
        runs.scanned(FIRST_50, at(0));
        runs.scanned(FIRST_50, at(0));

        assertThat(runs.trim(ALL, false, at(1))).isEqualTo(ALL);
    }

    @Test
    void keyWrittenBetweenTwoScansIsNotSkippedAsDeleted() {
        runs.scanned(FIRST_50, at(0));
        put(key(20), 1);
        runs.scanned(FIRST_50, at(0));

        assertThat(runs.trim(ALL, false, at(1))).isEqualTo(KeyRange.of(key(20), null));
    }

    @Test
    void anOlderSnapshotDoesNotSkipARun() {
        runs.scanned(FIRST_50, at(7));
        runs.scanned(FIRST_50, at(7));

        assertThat(runs.trim(ALL, false, at(6))).isEqualTo(ALL);
    }

    @Test
    void aSnapshotFromBeforeACompactionDoesNotSkipARun() {
        confirm(FIRST_50, new DeletedRuns.Version(7, 1));

        assertThat(runs.trim(ALL, false, at(7))).isEqualTo(ALL);
    }

    @Test
    void aDescendingScanSkipsARunAtTheEndOfItsRange() {
        confirm(KeyRange.of(key(50), null), at(0));

        assertThat(runs.trim(ALL, true, at(0)).to()).isEqualTo(key(50));
    }

    @Test
    void aPutKeepsThePartOfARunAfterItsKey() {
        confirm(FIRST_50, at(0));
        put(key(20), 1);

        assertThat(runs.trim(KeyRange.of(key(21), null), false, at(1)).from()).isEqualTo(key(50));
    }

    @Test
    @GateTest
    void aFullCacheEvictsItsOldestRunsAndKeepsAThousand() {
        for (int i = 0; i < 6000; i++) {
            confirm(KeyRange.prefix(key(2 * i)), at(i));
        }

        assertThat(runs.trim(KeyRange.prefix(key(0)), false, at(6000)).isEmpty())
                .isFalse();
        assertThat(runs.trim(KeyRange.prefix(key(10_000)), false, at(6000)).isEmpty())
                .isTrue();
    }

    @Test
    void scansInBothDirectionsFindEveryKeyAmongManyTombstones() throws IOException {
        Random random = new Random(Setting.seed());
        NavigableSet<Integer> live = new TreeSet<>();
        try (KeyValueStore store = open()) {
            for (int i = 0; i < 400; i++) {
                store.delete(key(i));
            }
            for (int step = Sample.of(1_000, 30_000); step > 0; step--) {
                int bound = random.nextInt(400);
                assertThat(first(store, bound)).as("from %d", bound).isEqualTo(live.ceiling(bound));
                assertThat(number(store.scanReverse(KeyRange.of(null, key(bound)))))
                        .as("before %d", bound)
                        .isEqualTo(live.lower(bound));
                if (live.size() > random.nextInt(4)) {
                    int deleted = random.nextBoolean() ? live.first() : live.last();
                    live.remove(deleted);
                    store.delete(key(deleted));
                } else {
                    live.add(bound);
                    store.put(key(bound), key(bound));
                }
            }
        }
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

    @Test
    void wholeScansAcrossLongGapsMatchAModelAndCacheThoseGaps() throws Exception {
        Random random = new Random(Setting.seed());
        NavigableSet<Integer> live = new TreeSet<>(List.of(0, 1_999));
        try (KeyValueStore store = open()) {
            for (int i = 0; i < 2_000; i++) {
                store.write(live.contains(i) ? new WriteBatch().put(key(i), key(i)) : new WriteBatch().delete(key(i)));
            }
            for (int step = 0; step < 200; step++) {
                assertThat(keys(store.scan(ALL))).containsExactlyElementsOf(live);
                assertThat(keys(store.scanReverse(ALL))).containsExactlyElementsOf(live.reversed());
                if (step == 0) {
                    assertThat(runsOf(store)
                                    .trim(KeyRange.of(key(500), key(1_500)), false, LATEST)
                                    .isEmpty())
                            .isTrue();
                }
                int changed = random.nextInt(2_000);
                if (live.size() > 5) {
                    changed = List.copyOf(live).get(random.nextInt(live.size()));
                    live.remove(changed);
                    store.delete(key(changed));
                } else {
                    live.add(changed);
                    store.put(key(changed), key(changed));
                }
            }
        }
    }

    private static DeletedRuns runsOf(KeyValueStore store) throws ReflectiveOperationException {
        Field writes = LsmStore.class.getDeclaredField("writes");
        writes.setAccessible(true);
        return ((WritePath) writes.get(store)).deletedRuns();
    }

    private static List<Integer> keys(Cursor cursor) {
        try (var entries = cursor.stream()) {
            return entries.map(entry -> Integer.parseInt(new String(entry.getKey(), UTF_8)) - 10_000)
                    .toList();
        }
    }

    private void confirm(KeyRange empty, DeletedRuns.Version version) {
        runs.scanned(empty, version);
        runs.scanned(empty, version);
    }

    private static DeletedRuns.Version at(long sequence) {
        return new DeletedRuns.Version(sequence, 0);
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
        return number(reader.scan(KeyRange.of(key(from), null)));
    }

    /** Returns the number in the cursor's first key, and closes the cursor. */
    private static @Nullable Integer number(Cursor cursor) throws IOException {
        try (cursor) {
            return cursor.next() ? Integer.parseInt(new String(cursor.key(), UTF_8)) - 10_000 : null;
        }
    }

    private static byte[] key(int number) {
        return Integer.toString(10_000 + number).getBytes(UTF_8);
    }
}
