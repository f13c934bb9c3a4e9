package kvstore.lsm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskOperation;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.wal.LogReader;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests power cuts during a flush. */
@Timeout(600)
class FlushCrashTest {
    private static final StorageEngine ENGINE = StorageEngine.named("lsm");
    private static final Path DIRECTORY = Path.of("/data");
    private static final List<String> KEYS = List.of("apple", "fig", "kiwi", "plum");

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void flushReplacesTheLogWithATable() throws IOException {
        try (KeyValueStore store = open(disk, Durability.SYNC, StoreListener.NONE)) {
            put(store, "apple");
            store.flush();
            awaitRest(store);

            assertThat(disk.list(DIRECTORY))
                    .contains(FileNames.table(0), FileNames.LOG)
                    .doesNotContain(FileNames.sealedLog(0));
            assertThat(found(store)).containsExactly("apple");
        }
    }

    @Test
    void flushedLogIsClosedAndDeleted() throws IOException {
        try (KeyValueStore store = open(disk, Durability.SYNC, StoreListener.NONE)) {
            put(store, "apple");
            store.flush();
        }

        assertThat(disk.openFiles()).isZero();
        assertThat(disk.list(DIRECTORY)).contains(FileNames.table(0)).doesNotContain(FileNames.sealedLog(0));
    }

    @Test
    @DisplayName("P1, P8: from the moment that a memtable is frozen, a power cut in its flush loses nothing")
    void aPowerCutDuringAFlushLosesNothing() throws IOException {
        AtomicInteger begun = new AtomicInteger();
        StoreListener noted = event -> {
            if (event instanceof StoreEvent.FlushBegun) {
                begun.set(disk.operationCount());
            }
        };
        flushAndPut(noted);

        for (int moment = begun.get(); moment <= disk.operationCount(); moment++) {
            assertEveryStateHas(moment, List.of("apple", "fig", "kiwi"));
        }
    }

    @Test
    @DisplayName("P1, P8: a power cut between a log and the next one loses nothing")
    @LongTest
    void aPowerCutWhileAMemtableIsFrozenLosesNothing() throws IOException {
        int[] begun = new int[1];
        try (KeyValueStore store = open(disk, Durability.SYNC, StoreListener.NONE)) {
            putAll(store);
            begun[0] = disk.operationCount();
            store.flush();
        }

        for (int moment = begun[0]; moment <= disk.operationCount(); moment++) {
            assertEveryStateHas(moment, List.of("apple", "fig", "kiwi"));
        }
    }

    /** The active log follows the hole; with three logs, a sealed log follows it too. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    @DisplayName("P2: records after a gap between two logs never reappear, even after another power cut")
    @LongTest
    void writesAfterAHoleAreNotRecovered(int logs) throws IOException {
        int written = writeLogs(logs);

        int states = 0;
        for (CrashState state : Sample.oneIn(20, disk.history().statesAfter(written, 3))) {
            SimulatedDisk after = state.disk();
            assertThat(foundIn(after)).as(state::describe).isIn(prefixes());
            for (int moment = 0; moment <= after.operationCount(); moment++) {
                for (CrashState again : after.history().statesAfter(moment, 1)) {
                    assertThat(foundIn(again.disk()))
                            .as(() -> state + ", then " + again.describe())
                            .isIn(prefixes());
                    states++;
                }
            }
        }
        assertThat(states).isGreaterThan(100);
    }

    /** Otherwise a power cut could bring back a dropped log next to the new log, which has the same number. */
    @Test
    @LongTest
    void logsAfterAHoleAreDurablyDeletedBeforeTheNextLogExists() throws IOException {
        int written = writeLogs(3);

        int recoveries = 0;
        for (CrashState state : disk.history().statesAfter(written, 3)) {
            SimulatedDisk after = state.disk();
            assertThat(foundIn(after)).as(state::describe).isIn(prefixes());
            List<DiskOperation> beforeNewLog = after.history().operations().stream()
                    .takeWhile(operation -> !(operation instanceof DiskOperation.Rename rename
                            && rename.to().endsWith(FileNames.LOG)))
                    .toList();
            int deletion = beforeNewLog.indexOf(new DiskOperation.Delete(DIRECTORY.resolve(FileNames.sealedLog(1))));
            if (deletion >= 0) {
                recoveries++;
                assertThat(beforeNewLog.subList(deletion, beforeNewLog.size()))
                        .as("operations between dropping a log and creating the next one, %s", state)
                        .hasAtLeastOneElementOfType(DiskOperation.ForceDirectory.class);
            }
        }
        assertThat(recoveries).as("recoveries that dropped a log").isPositive();
    }

    @Test
    void recoveryFlushesASealedLogAndStartsANewOne() throws IOException {
        leaveASealedLogAlone();

        assertThat(foundIn(disk)).containsExactly("apple", "fig", "kiwi");

        assertThat(disk.list(DIRECTORY))
                .contains(FileNames.table(0), FileNames.LOG)
                .doesNotContain(FileNames.sealedLog(0));
    }

    @Test
    void newLogRecordsWhichOperationsWereDurable() throws IOException {
        leaveASealedLogAlone();

        open(disk, Durability.SYNC, StoreListener.NONE).close();

        try (LogReader reader = LogReader.open(disk, DIRECTORY.resolve(FileNames.LOG))) {
            assertThat(reader.syncedTo()).as("synced_to in the file header").isEqualTo(3);
        }
    }

    @Test
    void failedRecoveryClosesItsFilesAndLosesNothing() throws IOException {
        leaveASealedLogAlone();
        disk.inject(Fault.at(1).onFile(FileNames.temporary(FileNames.table(0))).with(Fault.Effect.NO_SPACE));

        assertThatThrownBy(() -> open(disk, Durability.SYNC, StoreListener.NONE))
                .isInstanceOf(IOException.class);

        assertThat(disk.openFiles()).isZero();
        assertThat(foundIn(disk)).containsExactly("apple", "fig", "kiwi");
    }

    /** Unsynced writes survive a process kill, but may be lost in a later power cut. */
    @Test
    @LongTest
    void aPowerCutWhileAKilledStoreIsRecoveredLeavesAPrefix() throws IOException {
        int written = writeLogs(2);

        int states = 0;
        for (int kill : Sample.oneIn(3, written + 1)) {
            SimulatedDisk killed = disk.history().killedAfter(kill);
            if (killed.exists(DIRECTORY.resolve(FileNames.LOG))
                    || !killed.exists(DIRECTORY.resolve(FileNames.sealedLog(0)))) {
                continue;
            }
            int begun = killed.operationCount();
            String begunAs = "killed after " + kill;
            assertThat(foundIn(killed)).isEqualTo(KEYS.subList(0, 2));
            for (int moment = begun; moment <= killed.operationCount(); moment++) {
                for (CrashState state : killed.history().statesAfter(moment, 1)) {
                    assertThat(foundIn(state.disk()))
                            .as(() -> begunAs + ", then " + state.describe())
                            .isIn(prefixes());
                    states++;
                }
            }
        }
        assertThat(states).isPositive();
    }

    /** Leaves the state of a crash between sealing a log and creating the next. */
    private void leaveASealedLogAlone() throws IOException {
        try (KeyValueStore store = open(disk, Durability.SYNC, StoreListener.NONE)) {
            putAll(store);
        }
        disk.rename(DIRECTORY.resolve(FileNames.LOG), DIRECTORY.resolve(FileNames.sealedLog(0)));
    }

    /**
     * Writes the keys without fsync. The first two go into a sealed log; the others share one later log or get one
     * each.
     */
    private int writeLogs(int logs) throws IOException {
        CountDownLatch go = new CountDownLatch(1);
        StoreListener holding = event -> {
            if (event instanceof StoreEvent.FlushBegun) {
                await(go);
            }
        };
        try (KeyValueStore store = open(disk, Durability.OS, holding)) {
            try {
                put(store, KEYS.get(0));
                fill(store, KEYS.get(1));
                if (logs == 2) {
                    put(store, KEYS.get(2));
                } else {
                    fill(store, KEYS.get(2));
                }
                put(store, KEYS.get(3));
                assertThat(disk.list(DIRECTORY)).contains(FileNames.sealedLog(logs - 2), FileNames.LOG);
                return disk.operationCount();
            } finally {
                go.countDown(); // otherwise close would block on the flush
            }
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void flushAndPut(StoreListener listener) throws IOException {
        try (KeyValueStore store = open(disk, Durability.SYNC, listener)) {
            putAll(store);
            store.flush();
        }
    }

    private static void putAll(KeyValueStore store) throws IOException {
        put(store, "apple");
        put(store, "fig");
        put(store, "kiwi");
    }

    private void assertEveryStateHas(int moment, List<String> keys) throws IOException {
        for (CrashState state : disk.history().statesAfter(moment, 3)) {
            assertThat(foundIn(state.disk())).as(state::describe).isEqualTo(keys);
        }
    }

    /** Returns the legal outcomes of a crash: every prefix of the written keys. */
    private static List<List<String>> prefixes() {
        List<List<String>> prefixes = new ArrayList<>();
        for (int length = 0; length <= KEYS.size(); length++) {
            prefixes.add(KEYS.subList(0, length));
        }
        return prefixes;
    }

    private static List<String> foundIn(SimulatedDisk disk) throws IOException {
        try (KeyValueStore store = open(disk, Durability.SYNC, StoreListener.NONE)) {
            return found(store);
        }
    }

    private static List<String> found(KeyValueStore store) throws IOException {
        List<String> found = new ArrayList<>();
        for (String key : KEYS) {
            if (store.get(key.getBytes(UTF_8)) != null) {
                found.add(key);
            }
        }
        return found;
    }

    private static void awaitRest(KeyValueStore store) {
        while (store.stats().value("background_work").orElse(0) != 0) {
            LockSupport.parkNanos(100_000); // the flush has yet to delete its log
        }
    }

    private static void put(KeyValueStore store, String key) throws IOException {
        store.put(key.getBytes(UTF_8), "value".getBytes(UTF_8));
    }

    /** Fills the memtable, so the next write finds it full. */
    private static void fill(KeyValueStore store, String key) throws IOException {
        store.put(key.getBytes(UTF_8), new byte[(int) StoreOptions.MIN_MEMTABLE_BYTES]);
    }

    private static KeyValueStore open(Disk disk, Durability durability, StoreListener listener) throws IOException {
        return ENGINE.open(
                DIRECTORY,
                StoreOptions.defaults()
                        .withDisk(disk)
                        .withDurability(durability)
                        .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                        .withListener(listener));
    }
}
