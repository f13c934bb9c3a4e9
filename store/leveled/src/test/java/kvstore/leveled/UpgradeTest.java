package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.WrongEngineException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.table.BlockTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UpgradeTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int KEYS = 300;

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void upgradeKeepsAllDataOfTheLsmStore() throws IOException {
        fill("lsm", disk);
        LeveledEngine.upgrade(DIRECTORY, options(disk));

        assertHasAll("leveled", disk);
    }

    @Test
    void anotherProgramsManifestIsNotReplaced(@TempDir Path directory) throws IOException {
        StorageEngine.named("lsm").open(directory, StoreOptions.defaults()).close();
        Path manifest = Files.writeString(directory.resolve(FileNames.MANIFEST), "mine");

        assertThatThrownBy(() -> LeveledEngine.upgrade(directory, StoreOptions.defaults()))
                .isInstanceOf(CorruptionException.class);

        assertThat(manifest).hasContent("mine");
    }

    @Test
    void tablesOfFormatOneAreMergedIntoTablesOfFormatTwo() throws IOException {
        fill("lsm", disk);
        LeveledEngine.upgrade(DIRECTORY, options(disk));
        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options(disk))) {
            store.compact(KeyRange.all());
        }

        assertHasAll("leveled", disk);
        assertThat(new LeveledEngine().verify(DIRECTORY, options(disk)).sound()).isTrue();
    }

    /** Tables from sequential writes do not overlap, so they reach the last level by trivial moves. */
    @ParameterizedTest
    @EnumSource(CompactionStrategy.class)
    void manualCompactionLeavesNoFormatOneTable(CompactionStrategy strategy) throws IOException {
        fillInOrder("lsm", disk);
        LeveledEngine.upgrade(DIRECTORY, options(disk));
        compact(options(disk).withCompaction(strategy));

        assertThat(tables()).isNotEmpty();
        for (Path table : tables()) {
            assertThat(BlockTable.recognises(disk, table))
                    .as("format 2: %s", table)
                    .isTrue();
        }
    }

    @Test
    void manualCompactionRewritesTablesWithOtherOptions() throws IOException {
        fillInOrder("leveled", disk);
        compact(options(disk).withTables(TableOptions.DEFAULTS.withCompression(Compression.NONE)));
        long plain = bytes();
        compact(options(disk).withTables(TableOptions.DEFAULTS.withCompression(Compression.ZSTD)));

        assertThat(bytes()).isLessThan(plain / 2);
    }

    private void compact(StoreOptions options) throws IOException {
        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options)) {
            store.compact(KeyRange.all());
        }
    }

    private List<Path> tables() throws IOException {
        return disk.list(DIRECTORY).stream()
                .filter(name -> FileNames.tableNumber(name).isPresent())
                .map(DIRECTORY::resolve)
                .toList();
    }

    private long bytes() throws IOException {
        long bytes = 0;
        for (Path table : tables()) {
            bytes += disk.size(table);
        }
        return bytes;
    }

    private static void fillInOrder(String engine, SimulatedDisk disk) throws IOException {
        try (KeyValueStore store = StorageEngine.named(engine).open(DIRECTORY, options(disk))) {
            for (int i = 1000; i < 1000 + 2 * KEYS; i++) {
                store.put(
                        ("key" + i).getBytes(UTF_8), "the same value for all, which can be compressed".getBytes(UTF_8));
            }
        }
    }

    @Test
    void withoutAnUpgradeTheDirectoryIsRefused() throws IOException {
        fill("lsm", disk);

        assertThatThrownBy(() -> StorageEngine.named("leveled").open(DIRECTORY, options(disk)))
                .isInstanceOf(WrongEngineException.class);
        assertHasAll("lsm", disk);
    }

    @Test
    void nonLsmDirectoryIsRejectedAndUntouched() throws IOException {
        fill("leveled", disk);

        assertThatThrownBy(() -> LeveledEngine.upgrade(DIRECTORY, options(disk)))
                .isInstanceOf(WrongEngineException.class);
        assertThatThrownBy(() -> LeveledEngine.upgrade(Path.of("/nowhere"), options(disk)))
                .isInstanceOf(IOException.class);
        assertThat(disk.exists(Path.of("/nowhere"))).isFalse();
        assertHasAll("leveled", disk);
    }

    @Test
    @LongTest
    void upgradeIsAtomicUnderACrash() throws IOException {
        fill("lsm", disk);
        int before = disk.operationCount();
        LeveledEngine.upgrade(DIRECTORY, options(disk));

        DiskHistory history = disk.history();
        for (int moment = before; moment <= disk.operationCount(); moment++) {
            for (CrashState state : history.statesAfter(moment, 2)) {
                SimulatedDisk after = state.disk();
                String engine = DataDirectory.engineOf(DIRECTORY, after).orElseThrow();
                assertHasAll(engine, after);
            }
        }
    }

    private static StoreOptions options(SimulatedDisk disk) {
        return StoreOptions.defaults().withMemtableBytes(4096).withDisk(disk);
    }

    private static void fill(String engine, SimulatedDisk disk) throws IOException {
        try (KeyValueStore store = StorageEngine.named(engine).open(DIRECTORY, options(disk))) {
            for (int i = 0; i < 2 * KEYS; i++) {
                store.put(("key" + i % KEYS).getBytes(UTF_8), ("value" + i).getBytes(UTF_8));
            }
        }
    }

    private static void assertHasAll(String engine, SimulatedDisk disk) throws IOException {
        try (KeyValueStore store = StorageEngine.named(engine).open(DIRECTORY, options(disk))) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(store.get(("key" + i).getBytes(UTF_8))).isEqualTo(("value" + (i + KEYS)).getBytes(UTF_8));
            }
        }
    }
}
