package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kvstore.CompactionStrategy;
import kvstore.Cursor;
import kvstore.KeyFilter;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.watch.StorePicture.TablePart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a compaction filter that drops more keys over time. Each key ends in a digit, and keys with smaller digits are
 * dropped first.
 */
class KeyFilterTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int KEYS = 600;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TreeMap<String, String> model = new TreeMap<>();

    /** Keys ending in a smaller digit are dropped. Read by background compactions. */
    private volatile int firstKept;

    @ParameterizedTest
    @EnumSource
    @LongTest
    void keptKeysMatchTheModelAsTheFilterGetsStricter(CompactionStrategy strategy) throws IOException {
        long seed = Setting.seed();
        Random random = new Random(seed);

        for (int round = 0; round < 9; round++) {
            try (KeyValueStore store = open(disk, strategy)) {
                assertThat(keptOf(store)).as("reopened, seed %d", seed).isEqualTo(model);
                for (int step = 0; step < 1000; step++) {
                    changeOne(store, random, "value" + round + "." + step);
                    if (random.nextInt(200) == 0) {
                        store.flush();
                    }
                }
                keepFrom(round);
                assertThat(keptOf(store)).as("stricter, seed %d", seed).isEqualTo(model);
                if (random.nextBoolean()) {
                    store.compact(KeyRange.all());
                    assertThat(contentsOf(store)).as("compacted, seed %d", seed).isEqualTo(model);
                    assertThat(entriesOfTables(store)).isEqualTo(model.size());
                }
            }
        }
    }

    /** Writes a key that the filter keeps, as the filter's contract requires, and reads another key. */
    private void changeOne(KeyValueStore store, Random random, String value) throws IOException {
        String key = key(random.nextInt(KEYS / 10) * 10 + firstKept + random.nextInt(10 - firstKept));
        if (random.nextInt(4) == 0) {
            store.delete(key.getBytes(UTF_8));
            model.remove(key);
        } else {
            store.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
            model.put(key, value);
        }
        String other = key(random.nextInt(KEYS / 10) * 10 + 9);
        byte[] found = store.get(other.getBytes(UTF_8));
        assertThat(found == null ? null : new String(found, UTF_8)).isEqualTo(model.get(other));
    }

    @ParameterizedTest
    @EnumSource
    void manualCompactionRewritesTheOnlyTableOfALevel(CompactionStrategy strategy) throws IOException {
        try (KeyValueStore store = open(disk, strategy)) {
            fill(store);
            store.compact(KeyRange.all());
            assertThat(entriesOfTables(store)).isEqualTo(KEYS);

            keepFrom(7);
            store.compact(KeyRange.all());
            assertThat(contentsOf(store)).isEqualTo(model).hasSize(KEYS * 3 / 10);
            assertThat(entriesOfTables(store)).isEqualTo(KEYS * 3 / 10);

            keepFrom(10);
            store.compact(KeyRange.all());
            assertThat(store.picture().tables()).isEmpty();
        }
    }

    @Test
    void tombstoneOfAFilteredKeyIsDropped() throws IOException {
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED)) {
            fill(store);
            store.compact(KeyRange.all());
            store.delete(key(0).getBytes(UTF_8));

            keepFrom(1);
            store.compact(KeyRange.all());

            assertThat(contentsOf(store)).isEqualTo(model);
            assertThat(entriesOfTables(store)).isEqualTo(model.size());
        }
    }

    @Test
    void openSnapshotsAndCursorsStillSeeFilteredKeys() throws IOException {
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED)) {
            fill(store);
            store.flush();
            Map<String, String> before = new TreeMap<>(model);
            try (Snapshot snapshot = store.snapshot();
                    Cursor cursor = store.scan(KeyRange.all())) {
                keepFrom(10);
                store.compact(KeyRange.all());

                assertThat(contentsOf(store)).isEmpty();
                assertThat(contentsOf(snapshot)).isEqualTo(before);
                assertThat(entriesOf(cursor)).isEqualTo(before);
            }
        }
    }

    @Test
    @LongTest
    void powerCutDuringFilteringLosesNoKeptKey() throws IOException {
        int begin;
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED)) {
            fill(store);
            store.compact(KeyRange.all());
            begin = disk.operationCount();
            keepFrom(5);
            store.compact(KeyRange.all());
        }

        DiskHistory history = disk.history();
        List<CrashState> states = new ArrayList<>();
        for (int moment = begin; moment <= history.operations().size(); moment++) {
            states.addAll(history.statesAfter(moment, 1));
        }
        for (CrashState state : Sample.oneIn(20, states)) {
            try (KeyValueStore store = open(state.disk(), CompactionStrategy.LEVELED)) {
                assertThat(keptOf(store)).as(state::describe).isEqualTo(model);
                store.compact(KeyRange.all());
                assertThat(contentsOf(store)).as(state::describe).isEqualTo(model);
            }
        }
    }

    @Test
    void failingFilterAbortsTheCompactionAndChangesNothing() throws IOException {
        KeyFilter broken = (array, offset, length) -> {
            throw new IllegalStateException("the filter is broken");
        };
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED, broken)) {
            fill(store);

            assertThatThrownBy(() -> store.compact(KeyRange.all()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the filter is broken");
            assertThat(contentsOf(store)).isEqualTo(model);
        }
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED)) {
            store.compact(KeyRange.all());
            assertThat(contentsOf(store)).isEqualTo(model);
        }
    }

    @Test
    void compactedTablesAreNotRewrittenWithoutAFilter() throws IOException {
        try (KeyValueStore store = open(disk, CompactionStrategy.LEVELED, KeyFilter.ALL)) {
            fill(store);
            store.compact(KeyRange.all());
            long written = store.stats().value("compaction_written").orElseThrow();

            store.compact(KeyRange.all());

            assertThat(store.stats().value("compaction_written")).hasValue(written);
        }
    }

    private KeyValueStore open(SimulatedDisk disk, CompactionStrategy strategy) throws IOException {
        return open(disk, strategy, (array, offset, length) -> digit(array[offset + length - 1]) >= firstKept);
    }

    private static KeyValueStore open(SimulatedDisk disk, CompactionStrategy strategy, KeyFilter filter)
            throws IOException {
        return StorageEngine.named("leveled")
                .open(
                        DIRECTORY,
                        StoreOptions.defaults()
                                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                                .withCompaction(strategy)
                                .withKeyFilter(filter)
                                .withDisk(disk));
    }

    private void keepFrom(int digit) {
        firstKept = digit;
        model.keySet().removeIf(key -> !isKept(key));
    }

    private boolean isKept(String key) {
        return digit((byte) key.charAt(key.length() - 1)) >= firstKept;
    }

    private static int digit(byte last) {
        return last - '0';
    }

    private static String key(int number) {
        return String.format("key%03d", number);
    }

    private void fill(KeyValueStore store) throws IOException {
        for (int number = 0; number < KEYS; number++) {
            store.put(key(number).getBytes(UTF_8), ("value" + number).getBytes(UTF_8));
            model.put(key(number), "value" + number);
        }
    }

    /** Returns the application's view, which ignores filtered keys whether or not they have been removed yet. */
    private Map<String, String> keptOf(Reader reader) throws IOException {
        Map<String, String> kept = contentsOf(reader);
        kept.keySet().removeIf(key -> !isKept(key));
        return kept;
    }

    private static Map<String, String> contentsOf(Reader reader) throws IOException {
        try (Cursor cursor = reader.scan(KeyRange.all())) {
            return entriesOf(cursor);
        }
    }

    private static Map<String, String> entriesOf(Cursor cursor) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        while (cursor.next()) {
            entries.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
        }
        return entries;
    }

    /** Counts the entries in all tables, including tombstones, which cursors hide. */
    private static long entriesOfTables(KeyValueStore store) {
        return store.picture().tables().stream().mapToLong(TablePart::entries).sum();
    }
}
