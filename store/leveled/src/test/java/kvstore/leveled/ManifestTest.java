package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import kvstore.CorruptionException;
import kvstore.WriteBatch;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.ReadFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Setting;
import kvstore.wal.LogWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ManifestTest {
    private static final Path DIRECTORY = Path.of("/data");

    /** The offset of the lowest byte of the format version in a log's header. */
    private static final int VERSION_OFFSET = 4;

    private final SimulatedDisk disk = new SimulatedDisk();
    private DataDirectory directory;

    ManifestTest() throws IOException {
        directory = open(disk);
    }

    @BeforeEach
    void createManifest() throws IOException {
        Manifest.create(DIRECTORY, disk, ManifestState.EMPTY);
    }

    @Test
    void editsAreReadBack() throws IOException {
        ManifestState state = ManifestState.EMPTY
                .with(List.of(entry(0, 0), entry(7, 3)), List.of())
                .withNextLog(5)
                .withLastOperation(99);
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(state);
        }

        assertThat(read(directory)).isEqualTo(state);
    }

    @Test
    void removalsAndMovesOfTablesArePersisted() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manifest.state().with(List.of(entry(0, 0), entry(1, 0)), List.of()));
            manifest.change(manifest.state().with(List.of(entry(1, 4)), List.of(0L, 1L)));
        }

        assertThat(read(directory).tables()).isEqualTo(Map.of(1L, entry(1, 4)));
    }

    @Test
    void changeIsAtomicUnderAnyPowerCut() throws IOException {
        long seed = Setting.seed();
        Random random = new Random(seed);
        TreeMap<Integer, ManifestState> durableAt = new TreeMap<>();
        durableAt.put(disk.operationCount(), ManifestState.EMPTY);
        try (Manifest manifest = Manifest.open(directory)) {
            for (int i = 0; i < 20; i++) {
                manifest.change(manifest.state()
                        .with(List.of(entry(i, random.nextInt(5))), List.of((long) random.nextInt(20)))
                        .withNextLog(i));
                durableAt.put(disk.operationCount(), manifest.state());
            }
        }

        DiskHistory history = disk.history();
        for (int moment = durableAt.firstKey(); moment <= durableAt.lastKey(); moment++) {
            Map.Entry<Integer, ManifestState> next = durableAt.ceilingEntry(moment);
            for (CrashState state : history.statesAfter(moment, 3)) {
                assertThat(read(open(state.disk())))
                        .as(state::describe)
                        .isIn(durableAt.floorEntry(moment).getValue(), next.getValue());
            }
        }
    }

    @Test
    void longManifestIsRewrittenWithTheSameState() throws IOException {
        long most = 0;
        try (Manifest manifest = Manifest.open(directory)) {
            for (int i = 0; i < 20_000; i++) {
                manifest.change(manifest.state().with(List.of(entry(i, 1)), List.of(i - 3L)));
                most = Math.max(most, disk.size(DIRECTORY.resolve(FileNames.MANIFEST)));
            }
        }

        assertThat(most).isLessThan(4 << 20);
        assertThat(read(directory).tables())
                .containsOnlyKeys(LongStream.range(19_997, 20_000).boxed().toList());
    }

    @Test
    void changeIsAppendedWithoutARewrite() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manifest.state().withNextLog(1));
            byte[] before = fileBytes();

            manifest.change(manifest.state().withNextLog(2));

            assertThat(fileBytes()).startsWith(before).hasSizeGreaterThan(before.length);
        }
    }

    @Test
    void headerHasTheFormatVersionOfTheState() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manifest.state().withLog(false));
            assertThat(fileBytes()[VERSION_OFFSET]).as("version without a log").isEqualTo((byte) 2);

            manifest.change(manifest.state().withLog(true));
            assertThat(fileBytes()[VERSION_OFFSET]).as("version with a log").isEqualTo((byte) 1);
        }
    }

    @Test
    void largeManifestOfLiveTablesIsNotRewritten() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manyTables());
            byte[] before = fileBytes();

            manifest.change(manifest.state().withNextLog(1));

            assertThat(before.length).isGreaterThan(1 << 20);
            assertThat(Arrays.mismatch(before, fileBytes()))
                    .as("offset of the first changed byte")
                    .isEqualTo(before.length);
        }
    }

    @Test
    void failedRewriteIsAFailedChange() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manyTables());
            disk.inject(Fault.at(1).on(OperationKind.RENAME));
            AtomicLong committed = new AtomicLong();

            // The size may be checked before or after an edit, so either change may be the one that rewrites.
            assertThatThrownBy(() -> {
                        for (int log = 1; log <= 2; log++) {
                            manifest.change(ManifestState.EMPTY.withNextLog(log));
                            committed.set(log);
                        }
                    })
                    .isInstanceOf(IOException.class);

            assertThat(manifest.state().nextLog()).as("next log in memory").isEqualTo(committed.get());
            manifest.change(manifest.state());
            assertThat(read(directory).nextLog()).as("next log in the file").isEqualTo(committed.get());
        }
    }

    @Test
    void everyEditIsPersistedAcrossRewrites() throws IOException {
        int tables = 2_000;
        long largest = 0;
        boolean shrank = false;
        try (Manifest manifest = Manifest.open(directory)) {
            for (int level = 0; level < 12; level++) {
                List<ManifestEntry> moved = new ArrayList<>();
                for (int number = 0; number < tables; number++) {
                    moved.add(entry(number, level));
                }
                manifest.change(manifest.state().with(moved, List.of()));

                assertThat(read(directory)).isEqualTo(manifest.state());
                long size = disk.size(DIRECTORY.resolve(FileNames.MANIFEST));
                shrank |= size < largest;
                largest = Math.max(largest, size);
            }
        }
        assertThat(shrank).as("it was written anew").isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"IO_ERROR", "RUNTIME_EXCEPTION", "OUT_OF_MEMORY"})
    void fullStateIsRewrittenAfterAnyKindOfFailure(Fault.Effect effect) throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manifest.state().withNextLog(1));
            byte[] before = fileBytes();
            ManifestState after = manifest.state().withNextLog(2);
            disk.inject(Fault.at(1).on(OperationKind.FORCE).with(effect));
            assertThatThrownBy(() -> manifest.change(after));

            manifest.change(after);

            assertThat(Arrays.copyOf(fileBytes(), before.length))
                    .as("the beginning of the file")
                    .isNotEqualTo(before);
            assertThat(read(directory)).isEqualTo(after);
        }
    }

    @Test
    void appendsResumeAfterARepair() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            disk.inject(Fault.at(1).on(OperationKind.FORCE));
            assertThatThrownBy(() -> manifest.change(manifest.state().withNextLog(1)))
                    .isInstanceOf(IOException.class);
            manifest.change(manifest.state().withNextLog(2));
            byte[] healed = fileBytes();

            manifest.change(manifest.state().withNextLog(3));

            assertThat(fileBytes()).startsWith(healed).hasSizeGreaterThan(healed.length);
        }
    }

    @Test
    void afterAFailedChangeTheNextOneReplacesTheFile() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manifest.state().withNextLog(1));
            ManifestState before = manifest.state();
            disk.inject(Fault.at(1).on(OperationKind.FORCE));

            assertThatThrownBy(() -> manifest.change(before.withNextLog(2))).isInstanceOf(IOException.class);
            assertThat(manifest.state()).isEqualTo(before);
            manifest.change(before.withLastOperation(7));
        }
        assertThat(read(directory)).isEqualTo(ManifestState.EMPTY.withNextLog(1).withLastOperation(7));
    }

    @Test
    void crashAfterAFailedChangeLeavesTheOldOrTheNewState() throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            manifest.change(manifest.state().withNextLog(1));
            ManifestState before = manifest.state();
            int begun = disk.operationCount();
            disk.inject(Fault.at(1).on(OperationKind.FORCE).fromThenOn());
            assertThatThrownBy(() -> manifest.change(before.withNextLog(2))).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> manifest.change(before)).isInstanceOf(IOException.class);
            disk.clearFaults();
            manifest.change(before);

            for (int moment = begun; moment <= disk.operationCount(); moment++) {
                for (CrashState state : disk.history().statesAfter(moment, 3)) {
                    assertThat(read(open(state.disk()))).as(state::describe).isIn(before, before.withNextLog(2));
                }
            }
            for (CrashState state : disk.history().statesAfter(disk.operationCount(), 3)) {
                assertThat(read(open(state.disk())))
                        .as(() -> "healed: " + state.describe())
                        .isEqualTo(before);
            }
        }
    }

    @Test
    void recordThatIsNotAnEditIsCorruption() throws IOException {
        DataDirectory.publish(DIRECTORY, disk, FileNames.MANIFEST, file -> {
            LogWriter log = LogWriter.begin(file, Manifest.FIRST_NUMBER, 1, 0);
            log.append(WriteBatchInternal.operations(
                    new WriteBatch().put("table/1".getBytes(UTF_8), "level x".getBytes(UTF_8))));
            log.mark();
        });

        assertThatThrownBy(() -> Manifest.open(directory))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("MANIFEST")
                .hasMessageContaining("an edit of the set of tables");
    }

    @Test
    void writeAheadLogIsRejectedAsAManifest() throws IOException {
        DataDirectory.publish(
                DIRECTORY,
                disk,
                FileNames.MANIFEST,
                file -> LogWriter.begin(file, 7, 1, 0).mark());

        assertThatThrownBy(() -> Manifest.open(directory))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("MANIFEST")
                .hasMessageContaining("log 7");
    }

    /** Returns the manifest's bytes without the trailing preallocated space. */
    private byte[] fileBytes() throws IOException {
        try (ReadFile file = disk.openRead(DIRECTORY.resolve(FileNames.MANIFEST))) {
            byte[] bytes = new byte[(int) file.size()];
            file.read(0, bytes, 0, bytes.length);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            return Arrays.copyOf(bytes, end);
        }
    }

    private static DataDirectory open(SimulatedDisk disk) throws IOException {
        return DataDirectory.open(DIRECTORY, LeveledEngine.NAME, disk, begun -> {});
    }

    private static ManifestState read(DataDirectory directory) throws IOException {
        try (Manifest manifest = Manifest.open(directory)) {
            return manifest.state();
        }
    }

    /** Returns a state that takes more than 1 MiB in a manifest. */
    private static ManifestState manyTables() {
        return ManifestState.EMPTY.with(
                LongStream.range(0, 18_000).mapToObj(number -> entry(number, 1)).toList(), List.of());
    }

    private static ManifestEntry entry(long number, int level) {
        return new ManifestEntry(number, level, number + 1, 4096 + number, (int) (number * 0x9E3779B9L));
    }
}
