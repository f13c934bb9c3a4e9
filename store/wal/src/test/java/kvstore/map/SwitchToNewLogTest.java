package kvstore.map;

import static kvstore.map.MapStoreHarness.DIRECTORY;
import static kvstore.map.MapStoreHarness.LOG;
import static kvstore.map.MapStoreHarness.TEMPORARY_LOG;
import static kvstore.map.MapStoreHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import kvstore.CorruptionException;
import kvstore.WriteBatch;
import kvstore.WritesStoppedException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.directory.GuardedDirectory;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Disk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.wal.Committer;
import kvstore.wal.FailureLatch;
import kvstore.wal.LogReader;
import kvstore.wal.LogWriter;
import kvstore.wal.ReadResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the log rewrite on the test thread, without a store, so that each step can be made to fail. */
class SwitchToNewLogTest {
    private static final Map<String, String> WRITTEN = Map.of("a", "2", "b", "3");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogOfMapHarness live = new LogOfMapHarness();
    private final FailureLatch latch = new FailureLatch();
    private final Committer committer = new Committer(latch, () -> {}, (group, trace) -> {});

    @SuppressWarnings("NullAway.Init")
    private DataDirectory directory;

    @SuppressWarnings("NullAway.Init")
    private LogWriter log;

    /** Runs once, when the rewrite next opens the old log. Its reader does not see what this action appends. */
    private Committer.Action whileCopying = () -> {};

    @BeforeEach
    void writeOldLog() throws IOException {
        directory = GuardedDirectory.open(DIRECTORY, "test", interceptedDisk(), created -> {});
        log = LogWriter.create(directory, FileNames.LOG, 1, 1, 0);
        write(new WriteBatch().put(bytes("a"), bytes("1")));
        write(new WriteBatch().put(bytes("a"), bytes("2")).put(bytes("b"), bytes("3")));
    }

    @Test
    void newLogHoldsTheLiveEntriesAndEndsWithAMark() throws IOException {
        rewrite();

        LogOfMapHarness replayed = new LogOfMapHarness();
        assertThat(replayed.replay(disk)).isInstanceOf(ReadResult.Mark.class);
        assertThat(replayed.contents()).isEqualTo(WRITTEN);
        assertThat(numberOfLog(disk)).isEqualTo(2);
        assertThat(disk.list(DIRECTORY)).doesNotContain(TEMPORARY_LOG);
    }

    @Test
    void newLogIsMarkedBeforeItIsRenamed() throws IOException {
        int before = disk.operationCount();

        rewrite();

        for (int count = before; count <= disk.operationCount(); count++) {
            for (CrashState state : disk.history().statesAfter(count, 3)) {
                LogOfMapHarness replayed = new LogOfMapHarness();
                ReadResult end = replayed.replay(state.disk());
                assertThat(replayed.contents()).as(state::describe).isEqualTo(WRITTEN);
                assertThat(end instanceof ReadResult.Mark)
                        .as(state::describe)
                        .isEqualTo(numberOfLog(state.disk()) == 2);
            }
        }
    }

    @Test
    void writesAfterTheSwitchSurviveAPowerCut() throws IOException {
        rewrite();

        write(new WriteBatch().put(bytes("c"), bytes("4")));

        for (CrashState state : disk.history().statesAfter(disk.operationCount(), 3)) {
            assertThat(LogOfMapHarness.logged(state.disk())).as(state::describe).isEqualTo(live.contents());
        }
    }

    @Test
    void failureBeforeTheRenameAbortsOnlyTheRewrite() throws IOException {
        LogWriter before = log;
        disk.inject(Fault.at(2).on(OperationKind.FORCE).onFile(TEMPORARY_LOG)); // the first fsync is for the records

        assertThatThrownBy(this::rewrite).isInstanceOf(IOException.class);

        assertThat(latch.failed()).isFalse();
        assertThat(log).isSameAs(before);
        assertThat(numberOfLog(disk)).isEqualTo(1);
    }

    @Test
    void failureAtOrAfterTheRenameStopsAllWrites() {
        disk.inject(Fault.at(1).on(OperationKind.RENAME).onFile("wal.log").with(Fault.Effect.LATE_ERROR));

        assertThatThrownBy(this::rewrite).isInstanceOf(IOException.class);

        assertThat(latch.failed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RUNTIME_EXCEPTION at 1 on RENAME",
                "OUT_OF_MEMORY at 1 on RENAME",
                "IO_ERROR at 1 on FORCE_DIRECTORY",
                "IO_ERROR at 3 on OPEN of wal.log" // the first two open the old log to copy from it
            })
    void anyThrowableInAnyStepOfTheSwitchStopsAllWrites(String fault) {
        disk.inject(Fault.parse(fault));

        assertThatThrownBy(this::rewrite)
                .isInstanceOfAny(IOException.class, IllegalStateException.class, OutOfMemoryError.class);

        assertThat(latch.failed()).as("writes are stopped after %s", fault).isTrue();
    }

    @Test
    void writeJustBeforeTheSwitchIsCopied() throws IOException {
        whileCopying = () -> write(new WriteBatch().put(bytes("c"), bytes("4")));

        rewrite();

        assertThat(LogOfMapHarness.logged(disk)).isEqualTo(Map.of("a", "2", "b", "3", "c", "4"));
    }

    @Test
    void operationMissingFromTheOldLogAbortsTheRewrite() throws IOException {
        whileCopying = () -> live.write(new WriteBatch().put(bytes("c"), bytes("4")));

        assertThatThrownBy(this::rewrite).isInstanceOf(CorruptionException.class);

        assertThat(numberOfLog(disk)).isEqualTo(1);
        assertThat(latch.failed()).as("writes are stopped").isFalse();
    }

    @Test
    void failedStoreDoesNotReplaceItsLog() {
        LogWriter before = log;
        latch.fail(new IOException("the disk is on fire"));

        assertThatThrownBy(this::rewrite).isInstanceOf(WritesStoppedException.class);

        assertThat(log).as("the log that the store uses").isSameAs(before);
    }

    private void rewrite() throws IOException {
        LogRewrite.LogSlot slot = new LogRewrite.LogSlot() {
            @Override
            public LogWriter log() {
                return log;
            }

            @Override
            public void replaceLog(LogWriter fresh) throws IOException {
                log.close();
                log = fresh;
            }
        };
        new LogRewrite(directory, live.map, committer, latch, slot).run();
    }

    private void write(WriteBatch batch) throws IOException {
        log.append(WriteBatchInternal.operations(batch));
        log.write();
        log.force();
        live.write(batch);
    }

    /** Returns a view of the disk that runs {@link #whileCopying}. */
    private Disk interceptedDisk() {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("openRead")) {
                        Committer.Action action = whileCopying;
                        whileCopying = () -> {};
                        action.run();
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static long numberOfLog(SimulatedDisk disk) throws IOException {
        try (LogReader reader = LogReader.open(disk, LOG)) {
            return reader.number();
        }
    }
}
