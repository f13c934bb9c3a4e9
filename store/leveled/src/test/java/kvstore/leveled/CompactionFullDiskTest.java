package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.directory.FileNames;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests compactions that run out of disk space, by any margin. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class CompactionFullDiskTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final long MAX_BYTES = 100_000;

    /** A prime, so the disk fills up at a different offset within blocks and tables each time. */
    private static final int STEP_BYTES = 211;

    /** Log space needed for a small put. */
    private static final long BYTES_OF_A_PUT = 300;

    @ParameterizedTest
    @EnumSource
    @DisplayName(
            "P6, P7: a full disk at any step aborts the compaction, which is counted and cleaned up; writes continue")
    void diskFillingUpMidwayAbortsOnlyTheCompaction(CompactionStrategy strategy) throws IOException {
        long room = 0;
        while (room < MAX_BYTES && !compactionFitsInto(room, strategy)) {
            room += STEP_BYTES;
        }

        assertThat(room).as("room for several tables").isBetween(20_000L, MAX_BYTES - 1);
    }

    @Test
    void rangeDeletionFreesSpaceWhileARequiredCompactionDoesNotFit() throws Exception {
        SimulatedDisk disk = new SimulatedDisk();
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.OS).withDisk(disk);
        Random random = new Random(1);
        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options.withoutCompaction())) {
            for (int table = 0; table < 6; table++) {
                for (int i = 0; i < 200; i++) {
                    store.put((i + "/" + table).getBytes(UTF_8), value(random).getBytes(UTF_8));
                }
                store.flush();
            }
        }
        long usedBytes = disk.usedBytes();
        disk.limitBytes(usedBytes + usedBytes / 4);

        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options)) {
            Eventually.isTrue(() -> value(store, "compactions_given_up") > 0);
            store.deleteRange(KeyRange.all());

            Eventually.isTrue(() -> disk.usedBytes() < usedBytes / 4 || value(store, "compactions_given_up") > 3);
            assertThat(disk.usedBytes()).isLessThan(usedBytes / 4);
        }
    }

    /**
     * Returns whether the space sufficed. If not, asserts that the store is unchanged and compacts once space is
     * available.
     */
    private static boolean compactionFitsInto(long room, CompactionStrategy strategy) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Map<String, String> model = new TreeMap<>();
        try (KeyValueStore store = open(disk, strategy)) {
            fill(store, model);
            List<String> before = tables(disk);
            disk.limitBytes(disk.usedBytes() + room);

            Throwable failure = catchThrowable(() -> store.compact(KeyRange.all()));

            if (failure == null) {
                assertThat(contents(store)).isEqualTo(model);
                return true;
            }
            assertThat(failure)
                    .as("room for %d bytes", room)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the compaction failed")
                    .hasMessageContaining("No space left");
            boolean filledByTables = !String.valueOf(failure.getMessage()).contains(FileNames.MANIFEST);
            if (filledByTables) {
                assertThat(tables(disk)).as("files, room for %d bytes", room).isEqualTo(before);
            } // otherwise the manifest may reference the new tables, and there is no space to rewrite it
            assertThat(value(store, "compactions_given_up"))
                    .as("room for %d bytes", room)
                    .isPositive();
            assertThat(value(store, "compaction_stopped")).isZero();
            assertThat(value(store, "writes_stopped")).isZero();
            if (filledByTables && room >= BYTES_OF_A_PUT) {
                put(store, model, "after", "the failure");
            }
            assertThat(contents(store)).isEqualTo(model);

            disk.limitBytes(Long.MAX_VALUE);
            put(store, model, "again", "there is room");
            store.compact(KeyRange.all());
            assertThat(contents(store)).isEqualTo(model);
            assertThat(tables(disk)).hasSize((int) value(store, "num_sstables"));
        }
        try (KeyValueStore store = open(disk, strategy)) {
            assertThat(contents(store)).isEqualTo(model);
        }
        return false;
    }

    /**
     * Creates a run of several tables and two level 0 tables that overlap all of it. The level 0 tables are too small
     * to trigger a compaction, however long the store is idle.
     */
    private static void fill(KeyValueStore store, Map<String, String> model) throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            put(store, model, "key" + (100 + i), value(random));
        }
        store.compact(KeyRange.all());
        for (int flush = 0; flush < 2; flush++) {
            for (int i = 0; i < 15; i++) {
                put(store, model, "key" + (100 + 14 * i + flush), value(random));
            }
            store.delete(("key" + (101 + 10 * flush)).getBytes(UTF_8));
            model.remove("key" + (101 + 10 * flush));
            store.flush();
        }
        while (value(store, "background_work") != 0) {
            LockSupport.parkNanos(100_000); // the last flush has yet to delete its log
        }
    }

    private static KeyValueStore open(SimulatedDisk disk, CompactionStrategy strategy) throws IOException {
        StoreOptions options = StoreOptions.defaults()
                .withDurability(Durability.OS)
                .withMemtableBytes(8 << 10)
                .withTables(TableOptions.DEFAULTS.withCompression(Compression.NONE))
                .withCompaction(strategy)
                .withDisk(disk);
        return StorageEngine.named("leveled").open(DIRECTORY, options);
    }

    /** Returns the names of all table files, including temporary ones. */
    private static List<String> tables(SimulatedDisk disk) throws IOException {
        return disk.list(DIRECTORY).stream()
                .filter(name -> name.startsWith("sstable_") || name.endsWith(".tmp"))
                .sorted()
                .toList();
    }

    private static void put(KeyValueStore store, Map<String, String> model, String key, String value)
            throws IOException {
        store.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
        model.put(key, value);
    }

    private static String value(Random random) {
        return random.ints(100, 'a', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static Map<String, String> contents(KeyValueStore store) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                found.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        return found;
    }

    private static long value(KeyValueStore store, String name) {
        return store.stats().value(name).orElseThrow();
    }
}
