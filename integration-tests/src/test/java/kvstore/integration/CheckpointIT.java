package kvstore.integration;

import static kvstore.integration.Engines.bytes;
import static kvstore.integration.Engines.contents;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kvstore.CheckpointMode;
import kvstore.CorruptionException;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** For every engine: checkpoints are immutable, and an interrupted one is not mistaken for a store. */
@ParameterizedClass
@MethodSource("kvstore.integration.Engines#all")
class CheckpointIT {
    private static final Path SIMULATED = Path.of("/data");
    private static final Path SIMULATED_COPY = Path.of("/copy");

    private final StorageEngine engine;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path temporary;

    CheckpointIT(StorageEngine engine) {
        this.engine = engine;
    }

    @Test
    @DisplayName("P15: overwriting the files of one checkpoint changes neither another one nor the store")
    void overwritingOneCheckpointLeavesTheOthersIntact() throws IOException {
        Path spoilt = temporary.resolve("spoilt");
        Path kept = temporary.resolve("kept");
        try (KeyValueStore store = storeWithATable()) {
            store.checkpoint(spoilt);
            store.checkpoint(kept);
        }

        for (Path file : filesIn(spoilt)) {
            Files.write(file, new byte[100]);
        }

        for (Path sound : List.of(data(), kept)) {
            try (KeyValueStore store = engine.open(sound, StoreOptions.defaults())) {
                assertThat(contents(store)).as("%s", sound).hasToString("{a=1}");
            }
        }
    }

    @Test
    @DisplayName("P15: tables are shared only if hard links are requested")
    void tablesAreSharedIfThatIsAskedFor() throws IOException {
        Path linked = temporary.resolve("linked");
        Path copied = temporary.resolve("copied");
        try (KeyValueStore store = storeWithATable()) {
            store.checkpoint(linked, CheckpointMode.HARD_LINK);
            store.checkpoint(copied, CheckpointMode.COPY);

            for (Path table : tablesIn(data())) {
                assertThat(Files.isSameFile(table, linked.resolve(table.getFileName())))
                        .isTrue();
                assertThat(Files.isSameFile(table, copied.resolve(table.getFileName())))
                        .isFalse();
            }
        }

        try (KeyValueStore store = engine.open(linked, StoreOptions.defaults())) {
            assertThat(contents(store)).hasToString("{a=1}");
        }
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("P15: a table that is a symbolic link is followed, in either mode")
    void aTableThatIsASymbolicLinkIsFollowed(CheckpointMode mode) throws IOException {
        storeWithATable().close();
        Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
        for (Path table : tablesIn(data())) {
            Path moved = Files.move(table, elsewhere.resolve(table.getFileName()));
            Files.createSymbolicLink(table, data().relativize(moved));
        }
        Path copy = temporary.resolve("backups/monday");

        try (KeyValueStore store = engine.open(data(), StoreOptions.defaults())) {
            store.checkpoint(copy, mode);
        }

        try (KeyValueStore store = engine.open(copy, StoreOptions.defaults())) {
            assertThat(contents(store)).hasToString("{a=1}");
        }
        assertThat(filesIn(copy)).noneMatch(Files::isSymbolicLink);
    }

    @Test
    @DisplayName("P15: a checkpoint may be inside the store's directory, but not under a reserved name")
    void aCheckpointInsideTheStoreDoesNotDisturbIt() throws IOException {
        try (KeyValueStore store = storeWithATable()) {
            store.checkpoint(data().resolve("monday"));

            for (String own : List.of("sstable_7.db", "MANIFEST", "wal_7.log", "wal.log.tmp")) {
                Path taken = data().resolve(own);
                assertThatThrownBy(() -> store.checkpoint(taken)).isInstanceOf(IOException.class);
            }
        }

        for (Path path : List.of(data(), data().resolve("monday"))) {
            try (KeyValueStore store = engine.open(path, StoreOptions.defaults())) {
                assertThat(contents(store)).as("%s", path).hasToString("{a=1}");
            }
        }
    }

    @Test
    @DisplayName("P15: a checkpoint interrupted by a crash does not open, not even as an empty store")
    void aCheckpointThatWasCutOffDoesNotOpen() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        int begun;
        int ended;
        try (KeyValueStore store = engine.open(SIMULATED, on(disk))) {
            store.put(bytes("a"), bytes("1"));
            store.flush();
            begun = disk.operationCount();
            store.checkpoint(SIMULATED_COPY);
            ended = disk.operationCount();
        }

        for (int moment = begun; moment <= ended; moment++) {
            String killed = "killed after " + moment;
            assertWholeOrRefused(disk.history().killedAfter(moment), killed);
            for (CrashState state : disk.history().statesAfter(moment, 2)) {
                assertWholeOrRefused(state.disk(), state.describe());
            }
        }
    }

    private void assertWholeOrRefused(SimulatedDisk left, String when) throws IOException {
        if (!left.isDirectory(SIMULATED_COPY)
                || left.list(SIMULATED_COPY).stream().noneMatch(FileNames::isData)) {
            return; // the checkpoint had not written any data file yet
        }
        try (KeyValueStore copy = engine.open(SIMULATED_COPY, on(left))) {
            assertThat(contents(copy)).as(when).hasToString("{a=1}");
        } catch (CorruptionException e) {
            assertThat(e.file()).as(when).isEqualTo(SIMULATED_COPY.resolve(FileNames.STORE));
        }
    }

    @Test
    @DisplayName("P7, P15: a checkpoint that does not fit frees its space, and the store keeps working")
    void aCheckpointThatDoesNotFitLeavesNothing() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        byte[] value = new byte[10_000];
        new SplittableRandom(1).nextBytes(value); // makes the value incompressible
        try (KeyValueStore store = engine.open(SIMULATED, on(disk))) {
            store.put(bytes("a"), value);
            store.flush();
            long used = disk.usedBytes();
            disk.limitBytes(used + 5_000);

            assertThatThrownBy(() -> store.checkpoint(SIMULATED_COPY)).isInstanceOf(IOException.class);

            assertThat(disk.list(SIMULATED_COPY)).isEmpty();
            store.put(bytes("b"), new byte[1_000]);
            disk.limitBytes(Long.MAX_VALUE);
            store.checkpoint(SIMULATED_COPY);
        }
        try (KeyValueStore copy = engine.open(SIMULATED_COPY, on(disk))) {
            assertThat(contents(copy)).containsOnlyKeys("a", "b");
        }
    }

    private static StoreOptions on(SimulatedDisk disk) {
        return StoreOptions.defaults().withDisk(disk);
    }

    private Path data() {
        return temporary.resolve("data");
    }

    private KeyValueStore storeWithATable() throws IOException {
        KeyValueStore store = engine.open(data(), StoreOptions.defaults());
        store.put(bytes("a"), bytes("1"));
        store.flush();
        return store;
    }

    private static List<Path> tablesIn(Path directory) throws IOException {
        return filesIn(directory).stream()
                .filter(file -> FileNames.tableNumber(String.valueOf(file.getFileName()))
                        .isPresent())
                .toList();
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
