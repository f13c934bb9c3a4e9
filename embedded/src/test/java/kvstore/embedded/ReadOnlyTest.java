package kvstore.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.CheckpointMode;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StorageEngine;
import kvstore.StoreLockedException;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.WrongEngineException;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReadOnlyTest {
    private static final String ENGINES = "engines";
    private static final Path STORE = Path.of("/store");
    private static final byte[] KEY = bytes("key");
    private static final StorageEngine LEVELED = StorageEngine.named("leveled");
    private static final StoreOptions SMALL = StoreOptions.defaults()
            .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
            .withDurability(Durability.OS);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final StoreOptions simulated = SMALL.withDisk(disk);

    @ParameterizedTest
    @MethodSource(ENGINES)
    @LongTest
    void closedStoreAndCheckpointStayIdentical(String name, @TempDir Path root) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        List<String> expected;
        try (KeyValueStore store = engine.open(root.resolve("store"), SMALL)) {
            expected = fill(store, 1);
            store.checkpoint(root.resolve("checkpoint"));
        }

        assertReadsWithoutChange(engine, root.resolve("store"), expected);
        assertReadsWithoutChange(engine, root.resolve("checkpoint"), expected);
    }

    @ParameterizedTest
    @MethodSource(ENGINES)
    @LongTest
    void crashedStoreWithoutWritePermissionStaysIdentical(String name, @TempDir Path directory) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        List<String> expected;
        try (KeyValueStore store = engine.open(directory, SMALL)) {
            expected = fill(store, 1);
        }
        byte[] log = Files.readAllBytes(directory.resolve("wal.log"));
        byte[] torn = Arrays.copyOf(log, log.length + 10);
        Arrays.fill(torn, log.length, torn.length, (byte) 7);
        Files.write(directory.resolve("wal.log"), torn);
        Files.writeString(directory.resolve("LOCK"), "999999999\n");
        Files.writeString(directory.resolve("sstable_99.db.tmp"), "unfinished");

        setWritable(directory, false);
        try {
            assertReadsWithoutChange(engine, directory, expected);
        } finally {
            setWritable(directory, true);
        }
    }

    /** Covers sealed logs, torn records and unfinished flushes, compactions and manifest edits. */
    @ParameterizedTest
    @MethodSource(ENGINES)
    @LongTest
    void afterACrashReadsWhatRecoveryFindsAndWritesNothing(String name) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        engine.open(STORE, simulated).close();
        int created = disk.operationCount();
        for (Durability durability : List.of(Durability.OS, Durability.NONE)) {
            try (KeyValueStore store = engine.open(STORE, simulated.withDurability(durability))) {
                fill(store, durability.name().hashCode());
                store.deleteRange(KeyRange.prefix(bytes("key1")));
            }
        }

        DiskHistory history = disk.history();
        Random random = new Random(1);
        List<Integer> counts = IntStream.rangeClosed(
                        created, history.operations().size())
                .boxed()
                .toList();
        for (int count : Sample.oneIn(5, 5, counts)) {
            assertSameAsRecovery(engine, history.killedAfter(count), "killed after " + count);
            List<CrashState> states = history.statesAfter(count, 1);
            CrashState state = states.get(random.nextInt(states.size()));
            assertSameAsRecovery(engine, state.disk(), state.toString());
        }
    }

    private static void assertSameAsRecovery(StorageEngine engine, SimulatedDisk crashed, String state)
            throws IOException {
        int operations = crashed.operationCount();
        List<String> read;
        try (KeyValueStore reader = engine.openReadOnly(STORE, SMALL.withDisk(crashed))) {
            read = contents(reader);
        }
        assertThat(crashed.operationCount()).as(state).isEqualTo(operations);
        assertThat(crashed.openFiles()).as(state).isZero();
        try (KeyValueStore recovered =
                engine.open(STORE, SMALL.withDisk(crashed).withoutCompaction())) {
            assertThat(read).as(state).isEqualTo(contents(recovered));
        }
    }

    @ParameterizedTest
    @MethodSource(ENGINES)
    @LongTest
    void laterWriterDoesNotAffectAReader(String name, @TempDir Path directory) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        List<String> expected;
        try (KeyValueStore store = engine.open(directory, SMALL)) {
            expected = fill(store, 1);
        }

        try (KeyValueStore reader = engine.openReadOnly(directory, SMALL);
                KeyValueStore writer = engine.open(directory, SMALL)) {
            assertThat(fill(writer, 2)).isNotEqualTo(expected);
            if (name.equals(LEVELED.name())) {
                writer.compact(KeyRange.all()); // deletes the reader's tables
            }

            assertThat(contents(reader)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @MethodSource(ENGINES)
    void keysExpireWithoutAWriteToTheClockFile(String name) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        try (KeyValueStore store = engine.open(STORE, simulated)) {
            store.put(KEY, KEY, Duration.ofHours(1));
        }
        int operations = disk.operationCount();

        try (KeyValueStore now = engine.openReadOnly(STORE, simulated);
                KeyValueStore later = engine.openReadOnly(STORE, simulated.withTimeSource(new Tomorrow()))) {
            assertThat(now.get(KEY)).isEqualTo(KEY);
            assertThat(later.get(KEY)).isNull();
        }

        assertThat(disk.operationCount()).isEqualTo(operations);
    }

    @Test
    void everyWriteIsRejected() throws IOException {
        createWithKey();
        try (KeyValueStore reader = LEVELED.openReadOnly(STORE, simulated)) {
            for (ThrowingCallable write : List.<ThrowingCallable>of(
                    () -> reader.put(KEY, KEY),
                    () -> reader.put(KEY, KEY, Duration.ofHours(1)),
                    () -> reader.delete(KEY),
                    () -> reader.deleteRange(KeyRange.all()),
                    () -> reader.write(new WriteBatch().delete(KEY)),
                    () -> reader.write(new WriteBatch().delete(KEY), null),
                    () -> reader.transact(transaction -> {
                        transaction.delete(KEY);
                        return true;
                    }),
                    reader::sync,
                    reader::flush,
                    () -> reader.compact(KeyRange.all()),
                    () -> reader.checkpoint(Path.of("/copy")),
                    () -> reader.checkpoint(Path.of("/copy"), CheckpointMode.HARD_LINK))) {
                assertThatThrownBy(write)
                        .isInstanceOf(UnsupportedOperationException.class)
                        .hasMessageStartingWith("the store was opened read-only");
            }

            List<String> read = reader.transact(ReadOnlyTest::contents);
            assertThat(read).containsExactly("key=key");
        }
    }

    @Test
    void openWriterIsNamed(@TempDir Path directory) throws IOException {
        try (KeyValueStore writer = LEVELED.open(directory, SMALL)) {
            assertThatThrownBy(() -> LEVELED.openReadOnly(directory, SMALL))
                    .isInstanceOf(StoreLockedException.class)
                    .hasMessageContaining(
                            "in process " + ProcessHandle.current().pid());
            writer.put(KEY, KEY);
        }
    }

    @Test
    void writerThatRunsWhileTheReaderOpensIsDetected() throws IOException {
        for (boolean deletesTheTable : List.of(false, true)) {
            createWithKey();
            Disk racing = new ForwardingDisk(disk) {
                private boolean written;

                @Override
                public ReadFile openRead(Path file) throws IOException {
                    if (!written) {
                        written = true;
                        try (KeyValueStore writer = LEVELED.open(STORE, simulated)) {
                            writer.delete(KEY);
                            if (deletesTheTable) {
                                writer.compact(KeyRange.all());
                            }
                        }
                    }
                    return super.openRead(file);
                }
            };

            assertThatThrownBy(() -> LEVELED.openReadOnly(STORE, SMALL.withDisk(racing)))
                    .hasMessageContaining("was modified while it was being opened read-only");
            assertThat(disk.openFiles()).isZero();
        }
    }

    @Test
    void missingOrEmptyDirectoryIsAnError() throws IOException {
        assertThatThrownBy(() -> LEVELED.openReadOnly(STORE, simulated)).isInstanceOf(NoSuchFileException.class);
        assertThat(disk.exists(STORE)).isFalse();

        disk.createDirectories(STORE);
        assertThatThrownBy(() -> LEVELED.openReadOnly(STORE, simulated))
                .isInstanceOf(FileSystemException.class)
                .hasMessageContaining("is not a store");
        assertThat(disk.list(STORE)).isEmpty();
    }

    @Test
    void otherEngineAndCorruptionAreReported() throws IOException {
        createWithKey();
        assertThatThrownBy(() -> StorageEngine.named("map").openReadOnly(STORE, simulated))
                .isInstanceOf(WrongEngineException.class);

        disk.delete(STORE.resolve("sstable_0.db"));
        assertThatThrownBy(() -> LEVELED.openReadOnly(STORE, simulated)).isInstanceOf(CorruptionException.class);
    }

    private void createWithKey() throws IOException {
        try (KeyValueStore store = LEVELED.open(STORE, simulated.withoutCompaction())) {
            store.put(KEY, KEY);
            store.flush();
        }
    }

    /** Writes several memtables of data, and returns the store's contents. */
    private static List<String> fill(KeyValueStore store, long seed) throws IOException {
        Random random = new Random(seed);
        for (int i = 0; i < 60; i++) {
            byte[] value = new byte[200];
            random.nextBytes(value);
            store.write(new WriteBatch()
                    .put(bytes("key" + random.nextInt(30)), bytes(HexFormat.of().formatHex(value)))
                    .delete(bytes("key" + random.nextInt(60))));
        }
        return contents(store);
    }

    private static void assertReadsWithoutChange(StorageEngine engine, Path directory, List<String> expected)
            throws IOException {
        Map<Path, String> before = files(directory);

        try (KeyValueStore one = engine.openReadOnly(directory, SMALL);
                KeyValueStore other = engine.openReadOnly(directory, SMALL)) {
            assertThat(contents(one)).isNotEmpty().isEqualTo(expected);
            assertThat(contents(other)).isEqualTo(expected);
        }

        assertThat(files(directory)).isEqualTo(before);
    }

    /** Returns the modification time and bytes of the directory and each of its files. */
    private static Map<Path, String> files(Path directory) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        for (Path path : walk(directory)) {
            byte[] content = Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path);
            files.put(
                    path, Files.getLastModifiedTime(path) + " " + HexFormat.of().formatHex(content));
        }
        return files;
    }

    private static void setWritable(Path directory, boolean writable) throws IOException {
        for (Path path : walk(directory)) {
            assertThat(path.toFile().setWritable(writable)).isTrue();
        }
    }

    private static List<Path> walk(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.toList();
        }
    }

    private static final class Tomorrow implements TimeSource {
        @Override
        public long wallMillis() {
            return SYSTEM.wallMillis() + Duration.ofDays(1).toMillis();
        }

        @Override
        public long steadyNanos() {
            return SYSTEM.steadyNanos();
        }

        @Override
        public void sleep(long millis) {
            SYSTEM.sleep(millis);
        }
    }

    static Stream<String> engines() {
        return StorageEngine.all().stream().map(StorageEngine::name);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static List<String> contents(Reader reader) throws IOException {
        List<String> entries = new ArrayList<>();
        try (Cursor cursor = reader.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries.add(new String(cursor.key(), UTF_8) + "=" + new String(cursor.value(), UTF_8));
            }
        }
        return entries;
    }
}
