package kvstore.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.WrongEngineException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.CrashScenario;
import kvstore.lab.faults.FaultLaboratory;
import kvstore.lab.faults.FaultScenario;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Reply;
import kvstore.simple.server.ServerEngine;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simple engines behind their adapter, and beside the tuned engines. */
class SimpleEnginesIT {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final StoreOptions options = StoreOptions.defaults().withDisk(disk);

    static List<StorageEngine> engines() {
        return List.of(new SimpleMapEngine(), new SimpleLsmEngine(), new SimpleLeveledEngine());
    }

    @ParameterizedTest
    @MethodSource("engines")
    void simpleAndTunedEnginesRefuseEachOthersDirectories(StorageEngine simple) throws IOException {
        for (StorageEngine tuned : StorageEngine.all()) {
            assertRefused(simple, tuned);
            assertRefused(tuned, simple);
        }
    }

    private static void assertRefused(StorageEngine owner, StorageEngine other) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        StoreOptions options = StoreOptions.defaults().withDisk(disk);
        try (KeyValueStore store = owner.open(DATA, options)) {
            store.put(bytes("a"), bytes("1"));
        }
        long before = disk.contentsHash();
        assertThatThrownBy(() -> other.open(DATA, options)).isInstanceOf(WrongEngineException.class);
        assertThat(disk.contentsHash()).isEqualTo(before);

        disk.delete(DATA.resolve(FileNames.STORE));
        before = disk.contentsHash();
        assertThatThrownBy(() -> other.open(DATA, options)).isInstanceOf(CorruptionException.class);
        assertThat(disk.contentsHash()).isEqualTo(before);
    }

    @Test
    void simpleLsmReadsTheLogAndTablesOfLsm() throws IOException {
        assertReadable(StorageEngine.named("lsm"), new SimpleLsmEngine());
    }

    @Test
    void mapReadsTheLogOfSimpleMap() throws IOException {
        assertReadable(new SimpleMapEngine(), StorageEngine.named("map"));
    }

    @Test
    void bothImplementationsWriteIdenticalTables() throws IOException {
        fill(new SimpleLsmEngine(), DATA);
        fill(StorageEngine.named("lsm"), Path.of("/tuned"));

        assertThat(disk.bytesOf(DATA.resolve(FileNames.table(0))))
                .isEqualTo(disk.bytesOf(Path.of("/tuned", FileNames.table(0))));
    }

    private void assertReadable(StorageEngine writer, StorageEngine reader) throws IOException {
        fill(writer, DATA);
        DataDirectory.claim(DATA, reader.name(), disk);

        try (KeyValueStore store = reader.open(DATA, options)) {
            for (Map.Entry<byte[], byte[]> entry : TestData.entries().entrySet()) {
                assertThat(store.get(entry.getKey())).isEqualTo(entry.getValue());
            }
            assertThat(store.get(bytes("deleted later"))).isNull();
            assertThat(store.get(bytes("only in the log"))).isEmpty();
        }
    }

    private void fill(StorageEngine engine, Path path) throws IOException {
        try (KeyValueStore store = engine.open(path, options)) {
            WriteBatch batch =
                    new WriteBatch().put(bytes("deleted later"), bytes("1")).delete(bytes("tombstone"));
            TestData.entries().forEach(batch::put);
            store.write(batch);
            store.flush();
            store.write(new WriteBatch().delete(bytes("deleted later")).put(bytes("only in the log"), Bytes.EMPTY));
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void flushedAndLoggedWritesSurviveAPowerCutAfterEveryDiskOperation(StorageEngine engine) throws IOException {
        List<Integer> acknowledgedAt = new ArrayList<>();
        try (KeyValueStore store = engine.open(DATA, options)) {
            for (int i = 0; i < 10; i++) {
                store.write(
                        new WriteBatch().put(bytes("key" + i), bytes("value")).put(bytes("last"), bytes("" + i)));
                acknowledgedAt.add(disk.operationCount());
                if (i % 2 == 1) {
                    store.flush();
                }
            }
        }

        DiskHistory history = disk.history();
        int acknowledged = 0;
        for (int cut = acknowledgedAt.get(0); cut <= disk.operationCount(); cut++) {
            acknowledged = Math.max(acknowledged, acknowledgedAt.indexOf(cut));
            for (CrashState crash : history.statesAfter(cut, 2)) {
                try (KeyValueStore store = engine.open(DATA, options.withDisk(crash.disk()))) {
                    int last = Integer.parseInt(new String(requireNonNull(store.get(bytes("last"))), UTF_8));
                    assertThat(last).as(crash.describe()).isGreaterThanOrEqualTo(acknowledged);
                    for (int i = 0; i < 10; i++) {
                        assertThat(store.get(bytes("key" + i)) != null)
                                .as("key%d: %s", i, crash.describe())
                                .isEqualTo(i <= last);
                    }
                }
            }
        }
    }

    @Test
    void flushMovesTheEntriesFromTheLogToATable() throws IOException {
        try (KeyValueStore store = new SimpleLsmEngine().open(DATA, options)) {
            store.put(bytes("fruit"), bytes("pomegranate"));
            assertThat(disk.bytesOf(DATA.resolve(FileNames.LOG))).containsSequence(bytes("pomegranate"));

            store.flush();

            assertThat(disk.bytesOf(DATA.resolve(FileNames.table(0)))).containsSequence(bytes("pomegranate"));
            assertThat(new String(disk.bytesOf(DATA.resolve(FileNames.LOG)), UTF_8))
                    .doesNotContain("pomegranate");
            assertThat(store.get(bytes("fruit"))).isEqualTo(bytes("pomegranate"));
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void corruptOrMissingLogIsReportedAndLeftUnchanged(StorageEngine engine) throws IOException {
        fill(engine, DATA);
        assertThat(engine.verify(DATA, options).sound()).isTrue();
        byte[] log = disk.bytesOf(DATA.resolve(FileNames.LOG));
        Path path = write(disk, FileNames.LOG, flipped(log, log.length - 40));
        long before = disk.contentsHash();

        assertThat(engine.verify(DATA, options).sound()).isFalse();
        assertThatThrownBy(() -> engine.open(DATA, options)).isInstanceOf(CorruptionException.class);
        assertThat(disk.contentsHash()).isEqualTo(before);
        disk.delete(path);
        assertThatThrownBy(() -> engine.open(DATA, options)).isInstanceOf(CorruptionException.class);
    }

    @ParameterizedTest
    @MethodSource("engines")
    void readOnlyStoreChangesNoFile(StorageEngine engine) throws IOException {
        fill(engine, DATA);
        long before = disk.contentsHash();

        try (KeyValueStore store = engine.openReadOnly(DATA, options)) {
            assertThat(store.get(bytes("only in the log"))).isEmpty();
        }
        assertThat(disk.contentsHash()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("engines")
    void cursorsKeepTheirRangeAndIgnoreLaterWrites(StorageEngine engine) throws IOException {
        try (KeyValueStore store = engine.open(DATA, options)) {
            for (String key : List.of("a", "b", "c", "d")) {
                store.put(bytes(key), bytes(key));
                store.flush();
            }
            KeyRange range = KeyRange.of(bytes("b"), bytes("d"));
            try (Cursor forward = store.scan(range);
                    Cursor backward = store.scanReverse(range)) {
                store.deleteRange(KeyRange.all());
                store.put(bytes("bb"), bytes("new"));
                CrashScenario.compact(store);

                assertThat(valuesOf(forward)).isEqualTo("bc");
                assertThat(valuesOf(backward)).isEqualTo("cb");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void snapshotAndItsCursorsIgnoreLaterWrites(StorageEngine engine) throws IOException {
        try (KeyValueStore store = engine.open(DATA, options)) {
            store.put(bytes("a"), bytes("1"));
            store.flush();
            store.put(bytes("c"), bytes("2"));
            Snapshot snapshot = store.snapshot();
            try (snapshot;
                    Cursor earlier = snapshot.scan(KeyRange.all())) {
                store.write(new WriteBatch().delete(bytes("a")).put(bytes("b"), bytes("new")));
                CrashScenario.compact(store);

                assertThat(snapshot.get(bytes("a"))).isEqualTo(bytes("1"));
                assertThat(snapshot.get(bytes("b"))).isNull();
                assertThat(valuesOf(earlier)).isEqualTo("12");
                try (Cursor later = snapshot.scanReverse(KeyRange.all())) {
                    assertThat(valuesOf(later)).isEqualTo("21");
                }
            }
            assertThatThrownBy(() -> snapshot.get(bytes("a"))).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void powerCutWhileALogIsSealedWithoutHardLinksLosesNothing() throws IOException {
        ForwardingDisk copying = new ForwardingDisk(disk) {
            @Override
            public void link(Path existing, Path link) throws IOException {
                copy(existing, link);
            }
        };
        int acknowledged;
        try (KeyValueStore store = new SimpleLsmEngine().open(DATA, options.withDisk(copying))) {
            store.put(bytes("a"), bytes("1"));
            acknowledged = disk.operationCount();
            store.flush();
        }

        for (int cut = acknowledged; cut <= disk.operationCount(); cut++) {
            for (CrashState crash : disk.history().statesAfter(cut, 2)) {
                try (KeyValueStore store = new SimpleLsmEngine().open(DATA, options.withDisk(crash.disk()))) {
                    assertThat(store.get(bytes("a"))).as(crash.describe()).isEqualTo(bytes("1"));
                }
            }
        }
    }

    @Test
    void failedBackgroundFlushIsReportedBeforeTheNextWrite() throws Exception {
        try (KeyValueStore store = new SimpleLsmEngine().open(DATA, options.withMemtableBytes(4096))) {
            disk.inject(Fault.at(1).onFile(FileNames.temporary(FileNames.table(0))));
            store.put(bytes("a"), new byte[5000]);
            store.put(bytes("b"), bytes("2"));

            Eventually.isTrue(() -> store.stats().value("writes_stopped").orElseThrow() == 1);
            assertThatThrownBy(() -> store.put(bytes("c"), bytes("3"))).hasMessageContaining("the flush failed");
            assertThat(store.get(bytes("a"))).hasSize(5000);
        }
    }

    @Test
    void serverReadsWhileAWriteWaitsForTheDisk() throws Exception {
        AtomicReference<Runnable> duringFsync = new AtomicReference<>(() -> {});
        ForwardingDisk slow = new ForwardingDisk(disk) {
            @Override
            public void forceDirectory(Path directory) throws IOException {
                duringFsync.getAndSet(() -> {}).run();
                super.forceDirectory(directory);
            }
        };
        try (KeyValueStore store =
                new ServerEngine().open(DATA, options.withDisk(slow).withMemtableBytes(4096))) {
            Commands commands = new Commands(store);
            commands.handle(Command.of("SET", "a", "x".repeat(5000)));
            FutureTask<List<Reply>> reads = new FutureTask<>(
                    () -> List.of(commands.handle(Command.of("GET", "b")), commands.handle(Command.of("DBSIZE"))));
            duringFsync.set(() -> {
                Thread.ofVirtual().start(reads);
                assertThat(reads).succeedsWithin(Duration.ofMinutes(1));
            });

            commands.handle(Command.of("SET", "b", "2")); // freezes the memtable, under all locks of a writer

            assertThat(reads.resultNow()).containsExactly(Reply.nil(), new Reply.Int(1));
        }
    }

    private static String valuesOf(Cursor cursor) throws IOException {
        StringBuilder values = new StringBuilder();
        while (cursor.next()) {
            values.append(new String(cursor.value(), UTF_8));
        }
        return values.toString();
    }

    @ParameterizedTest
    @MethodSource("engines")
    void unsupportedCallNamesAnotherEngineAndDoesNotStopWrites(StorageEngine engine) throws IOException {
        try (KeyValueStore store = engine.open(DATA, options)) {
            List<SimpleStore.Change> calls = List.of(
                    store::beginTransaction,
                    () -> store.transact(transaction -> transaction.get(bytes("a")) != null),
                    () -> store.checkpoint(Path.of("/copy")),
                    () -> store.put(bytes("a"), bytes("1"), Duration.ofHours(1)),
                    () -> store.write(new WriteBatch().deleteRange(KeyRange.all())));
            for (SimpleStore.Change call : calls) {
                assertThatThrownBy(call::run)
                        .isInstanceOf(UnsupportedOperationException.class)
                        .hasMessageContaining("use the engine leveled");
            }
            store.put(bytes("a"), bytes("1"));
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    @LongTest
    void anyFailedDiskOperationStopsWritesAndLosesNothing(StorageEngine engine) throws IOException {
        // The other scenarios take checkpoints.
        for (FaultScenario scenario : List.of(FaultScenario.COMMITS, FaultScenario.COMPACTION)) {
            FaultLaboratory laboratory = new FaultLaboratory(engine, scenario, Setting.seed());
            for (Fault.Effect effect : Fault.Effect.values()) {
                int operation = 1 + Math.floorMod(effect.name().hashCode(), Sample.of(3, 1));
                while (laboratory.strike(Fault.at(operation).with(effect))) {
                    operation += Sample.of(3, 1);
                }
                assertThat(operation).isGreaterThan(30);
            }
        }
    }
}
