package kvstore.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.LocalStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link Durability#NONE}, which has no log, before and after every other durability mode. */
@Timeout(1_200)
@LongTest
@Tag("simulation")
class StoreWithoutLogIT {
    private static final StorageEngine ENGINE = StorageEngine.named("leveled");
    private static final Path STORE = Path.of("/data");
    private static final int KEYS = 7;
    private static final List<Durability> MODES = List.of(Durability.values());

    private SimulatedDisk disk = new SimulatedDisk();

    @Test
    void noLogIsCreatedRenamedOrForced() throws IOException {
        for (int opening = 0; opening < 3; opening++) {
            try (LocalStore store = open(Durability.NONE)) {
                write(store, 200);
                store.flush();
                write(store, 3);
                store.sync();
            }
        }

        assertThat(disk.history().operations())
                .noneMatch(operation -> operation.toString().contains("wal"));
        assertThat(disk.list(STORE)).noneMatch(name -> name.startsWith("wal"));
    }

    @Test
    void aFlushTakesHalfAsManyFsyncsAsWithALog() throws IOException {
        assertThat(fsyncsOfAFlush(Durability.NONE)).isEqualTo(3);
        assertThat(fsyncsOfAFlush(Durability.OS)).isEqualTo(6);
    }

    private long fsyncsOfAFlush(Durability mode) throws IOException {
        disk = new SimulatedDisk();
        try (LocalStore store = open(mode)) {
            write(store, 1);
            store.flush();
            write(store, 1);
            int before = disk.operationCount();
            store.flush();
            int after = disk.operationCount();
            return disk.history().operations().subList(before, after).stream()
                    .filter(operation -> operation.kind() == OperationKind.FORCE
                            || operation.kind() == OperationKind.FORCE_DIRECTORY)
                    .count();
        }
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("P1.3: a store that was closed opens in every mode, with all its entries")
    void everyModeOpensWhatAnotherOneHasLeft(Durability second) throws IOException {
        for (Durability first : Durability.values()) {
            disk = new SimulatedDisk();
            for (Durability mode : List.of(first, second, first, second)) {
                try (LocalStore store = open(mode)) {
                    assertHoldsExactly(store, store.lastOperation(), first + " and " + second);
                    write(store, 150);
                }
                assertThat(ENGINE.verify(STORE, options(mode)).sound()).isTrue();
            }
            assertThat(lastOperationIn(disk)).isEqualTo(4 * 150);
        }
    }

    /** Each round opens the state that the previous crash left. */
    @Test
    @DisplayName("P1, P2, P8: in any sequence of durability modes, a crash leaves a prefix with all durable writes")
    void crashesBetweenModesLeaveWhatWasDurable() throws IOException {
        SplittableRandom random = new SplittableRandom(Setting.seed());
        for (int run = 0; run < Sample.of(60, 500); run++) {
            disk = new SimulatedDisk();
            StringBuilder story = new StringBuilder("run " + run);
            for (int round = 0; round < 5; round++) {
                crashAfterSomeWrites(random, story);
            }
        }
    }

    private void crashAfterSomeWrites(SplittableRandom random, StringBuilder story) throws IOException {
        Durability mode = MODES.get(random.nextInt(MODES.size()));
        int writes = random.nextInt(120);
        story.append("; ").append(mode).append(' ').append(writes);
        long durable;
        int moment;
        try (LocalStore store = open(mode)) {
            durable = store.lastOperation(); // P4
            int opened = disk.operationCount();
            write(store, writes);
            if (random.nextInt(3) == 0) {
                store.flush();
            }
            long safe = mode == Durability.SYNC ? store.lastOperation() : store.flushedOperation();
            moment = random.nextInt(opened, disk.operationCount() + 1);
            if (random.nextBoolean()) {
                moment = disk.operationCount();
                durable = Math.max(durable, safe);
            }
            story.append(" flushed ").append(store.flushedOperation());
        }
        List<CrashState> states = disk.history().statesAfter(moment, 2);
        CrashState state = states.get(random.nextInt(states.size()));
        story.append(", ").append(state.describe());
        disk = state.disk();
        try (LocalStore store = open(MODES.get(random.nextInt(MODES.size())))) {
            assertThat(store.lastOperation()).as(story::toString).isGreaterThanOrEqualTo(durable);
            assertHoldsExactly(store, store.lastOperation(), story.toString());
        }
    }

    @Test
    @DisplayName("P5.3: a non-empty log that the manifest rules out is reported as corruption, and is kept")
    void anOldManifestDoesNotHideALog() throws IOException {
        try (LocalStore store = open(Durability.NONE)) {
            write(store, 10);
        }
        byte[] old = disk.bytesOf(STORE.resolve(FileNames.MANIFEST));
        try (LocalStore store = open(Durability.SYNC)) {
            write(store, 10);
        }
        disk.delete(STORE.resolve(FileNames.MANIFEST));
        try (AppendFile manifest = disk.create(STORE.resolve(FileNames.MANIFEST))) {
            manifest.append(old, 0, old.length);
        }

        for (Durability mode : List.of(Durability.NONE, Durability.SYNC)) {
            assertThatThrownBy(() -> open(mode))
                    .isInstanceOf(CorruptionException.class)
                    .hasMessageContaining(FileNames.LOG);
        }
        assertThat(ENGINE.verify(STORE, options(Durability.NONE)).sound()).isFalse();
    }

    @Test
    @DisplayName("P5.2: a missing log is detected in every mode")
    void aMissingLogIsDamageInEveryMode() throws IOException {
        try (LocalStore store = open(Durability.SYNC)) {
            write(store, 10);
        }
        disk.delete(STORE.resolve(FileNames.LOG));

        for (Durability mode : Durability.values()) {
            assertThatThrownBy(() -> open(mode)).isInstanceOf(CorruptionException.class);
        }
    }

    @Test
    void olderProgramsSeeThatTheManifestIsNotForThem() throws IOException {
        for (Durability mode : List.of(Durability.NONE, Durability.OS, Durability.NONE)) {
            try (LocalStore store = open(mode)) {
                write(store, 1);
            }

            byte[] manifest = disk.bytesOf(STORE.resolve(FileNames.MANIFEST));
            assertThat(manifest[4]).as("version").isEqualTo((byte) (mode == Durability.NONE ? 2 : 1));
        }
    }

    /** Operation <i>n</i> sets one of a few keys to <i>n</i>, so the contents show which operations survived. */
    private static void write(LocalStore store, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            long next = store.lastOperation() + 1;
            store.put(key(next), bytes(next));
        }
    }

    private static void assertHoldsExactly(LocalStore store, long last, String story) throws IOException {
        TreeMap<String, String> expected = new TreeMap<>();
        for (long i = Math.max(1, last - KEYS + 1); i <= last; i++) {
            expected.put(new String(key(i), UTF_8), Long.toString(i));
        }
        TreeMap<String, String> found = new TreeMap<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                found.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        assertThat(found).as(story).isEqualTo(expected);
    }

    private long lastOperationIn(SimulatedDisk other) throws IOException {
        try (LocalStore store =
                (LocalStore) ENGINE.open(STORE, options(Durability.NONE).withDisk(other))) {
            assertHoldsExactly(store, store.lastOperation(), "at last");
            return store.lastOperation();
        }
    }

    private LocalStore open(Durability durability) throws IOException {
        return (LocalStore) ENGINE.open(STORE, options(durability));
    }

    private StoreOptions options(Durability durability) {
        return StoreOptions.defaults()
                .withDisk(disk)
                .withDurability(durability)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES);
    }

    private static byte[] key(long operation) {
        return ("key" + operation % KEYS).getBytes(UTF_8);
    }

    private static byte[] bytes(long number) {
        return Long.toString(number).getBytes(UTF_8);
    }
}
