package kvstore.realworld;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.FileNames;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the actual order of system calls, as traced by strace. */
@LongTest
class SystemCallOrderIT {
    /** One recording per engine, created lazily. */
    private static final Map<String, Recording> RECORDINGS = new HashMap<>();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @BeforeAll
    static void needsStrace() {
        Skipped.ifThereIs(Strace.obstacle(), "the order of system calls");
    }

    @ParameterizedTest
    @MethodSource("kvstore.integration.Engines#all")
    @DisplayName("P1: a file is fsynced before it is renamed, and its directory afterwards")
    void everyFileIsForcedBeforeItIsNamedAndTheDirectoryAfterwards(StorageEngine engine) throws IOException {
        Recording recording = record(engine);

        List<SystemCall> published = recording.all(call -> call.name().startsWith("rename")
                && call.paths().get(0).toString().endsWith(".tmp"));

        assertThat(published).isNotEmpty();
        for (SystemCall rename : published) {
            Path temporary = rename.paths().get(0);
            SystemCall force = recording.last(call -> call.is("fdatasync", temporary) && call.before(rename));
            assertThat(recording.all(
                            call -> call.isWriteTo(temporary) && force.begin() < call.end() && call.before(rename)))
                    .as("written after it was forced: %s", rename)
                    .isEmpty();
            SystemCall next = recording.first(call -> call.thread() == rename.thread() && rename.before(call));
            assertThat(recording.forcesDirectory(next))
                    .as("%s comes after %s", next, rename)
                    .isTrue();
        }
    }

    @Test
    @DisplayName("P1: a log is deleted only after its table and the directory are fsynced")
    void aLogIsRemovedAfterItsTableIsDurable() throws IOException {
        Recording recording = record(StorageEngine.named("lsm"));

        List<SystemCall> removed = recording.all(call -> isRemoved(call, "wal_[0-9]+\\.log"));

        assertThat(removed).isNotEmpty();
        for (SystemCall unlink : removed) {
            String log = unlink.paths().get(0).getFileName().toString();
            String table = FileNames.table(FileNames.sealedLogNumber(log).orElseThrow());
            // The killed process may have published the table without fsyncing the directory.
            SystemCall forced = Files.exists(recording.inherited().resolve(table))
                    ? recording.first(call -> call.is("fsync", recording.directory()))
                    : recording.nameIsForced(recording.directory().resolve(table));
            assertThat(forced.before(unlink)).as("%s before %s", forced, unlink).isTrue();
        }
    }

    @Test
    @DisplayName("P1: a log is deleted only after the manifest lists its table and is fsynced")
    void aLogIsRemovedAfterTheEditWithItsTableIsDurable() throws IOException {
        assertManifestIsDurableBeforeLogsAreDeleted(record(StorageEngine.named("leveled")));
    }

    @Test
    @DisplayName("P1: recovery deletes a flushed log only after it has made the killed process's manifest durable")
    void recoveryDeletesAFlushedLogAfterTheManifestIsDurable(@TempDir Path directory) throws IOException {
        SystemCallSweep sweep =
                new SystemCallSweep(StorageEngine.named("leveled"), Durability.SYNC, Setting.seed(), directory);
        List<SystemCall> calls = sweep.record(
                point -> point.call().startsWith("unlink") && point.kind().equals("wal_#.log") && point.count() == 1);
        Recording recording = new Recording(sweep.directory(), sweep.inherited(), sweep.journal(), calls);

        assertThat(recording.all(recording::deletesFlushedLog)).isNotEmpty();
        assertManifestIsDurableBeforeLogsAreDeleted(recording);
    }

    private static void assertManifestIsDurableBeforeLogsAreDeleted(Recording recording) throws IOException {
        Path manifest = recording.directory().resolve("MANIFEST");

        List<SystemCall> removed = recording.all(call -> isRemoved(call, "wal_[0-9]+\\.log"));

        assertThat(removed).isNotEmpty();
        for (SystemCall unlink : removed) {
            SystemCall forced;
            if (recording.deletesFlushedLog(unlink)) {
                forced = recording.nameIsForced(manifest); // recovery replaces the manifest with a durable copy
                Files.delete(recording.inherited().resolve(unlink.paths().get(0).getFileName()));
            } else {
                SystemCall named = recording.nameIsForced(recording.tableOf(unlink));
                SystemCall edit = recording.first(call -> call.isWriteTo(manifest) && named.before(call));
                forced = recording.first(call -> call.is("fdatasync", manifest) && edit.before(call));
            }
            assertThat(forced.before(unlink)).as("%s before %s", forced, unlink).isTrue();
        }
        // Fails if the killed process had not flushed one of the logs that were deleted above.
        StorageEngine.named("leveled")
                .open(recording.inherited(), StoreOptions.defaults())
                .close();
    }

    @ParameterizedTest
    @MethodSource("kvstore.integration.Engines#all")
    @DisplayName("P1: in mode sync, a write is fsynced before it is acknowledged")
    void writeIsFsyncedBeforeItIsAcknowledged(StorageEngine engine) throws IOException {
        Recording recording = record(engine);
        Path log = recording.directory().resolve("wal.log");

        List<SystemCall> writes = recording.all(call -> call.isWriteTo(log));

        assertThat(writes).hasSizeGreaterThan(20);
        for (SystemCall write : writes) {
            SystemCall force = recording.first(call -> call.is("fdatasync", log) && write.before(call));
            List<SystemCall> acknowledged = recording.all(
                    call -> call.isWriteTo(recording.journal()) && write.before(call) && call.before(force));
            assertThat(acknowledged)
                    .as("acknowledged between %s and %s", write, force)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.integration.Engines#all")
    @DisplayName("A file is flushed with fdatasync: fsync would write its times as well, and cost a second flush")
    void filesAreFlushedWithoutTheirTimes(StorageEngine engine) throws IOException {
        Recording recording = record(engine);

        assertThat(recording.all(call -> call.name().equals("fsync")))
                .allMatch(recording::isOnDirectory)
                .isNotEmpty();
    }

    private static boolean isRemoved(SystemCall call, String name) {
        return call.name().startsWith("unlink")
                && call.paths().get(0).getFileName().toString().matches(name);
    }

    private static Recording record(StorageEngine engine) throws IOException {
        Recording known = RECORDINGS.get(engine.name());
        if (known != null) {
            return known;
        }
        SystemCallSweep sweep =
                new SystemCallSweep(engine, Durability.SYNC, Setting.seed(), scratch.resolve(engine.name()));
        Recording recording = new Recording(sweep.directory(), sweep.inherited(), sweep.journal(), sweep.record());
        RECORDINGS.put(engine.name(), recording);
        return recording;
    }

    private record Recording(Path directory, Path inherited, Path journal, List<SystemCall> calls) {
        List<SystemCall> all(Predicate<SystemCall> which) {
            return calls.stream().filter(which).toList();
        }

        SystemCall first(Predicate<SystemCall> which) {
            return all(which).stream()
                    .min(Comparator.comparingInt(SystemCall::begin))
                    .orElseThrow();
        }

        SystemCall last(Predicate<SystemCall> which) {
            return all(which).stream()
                    .max(Comparator.comparingInt(SystemCall::begin))
                    .orElseThrow();
        }

        /**
         * Returns the table that replaces the deleted log: a thread's nth table replaces the nth log that it deletes.
         * Their numbers may differ, because compactions and abandoned flushes use table numbers too.
         */
        Path tableOf(SystemCall unlink) {
            List<SystemCall> logs = all(call -> call.thread() == unlink.thread()
                    && isRemoved(call, "wal_[0-9]+\\.log")
                    && !deletesFlushedLog(call));
            List<SystemCall> tables = all(call -> call.thread() == unlink.thread() && publishesTable(call));
            assertThat(tables).as("tables of the thread of %s", unlink).hasSizeGreaterThan(logs.indexOf(unlink));
            return tables.get(logs.indexOf(unlink)).paths().get(1);
        }

        /** Whether a call deletes a log before any table is written, so that the killed process must have flushed it. */
        boolean deletesFlushedLog(SystemCall call) {
            return isRemoved(call, "wal_[0-9]+\\.log") && call.before(first(Recording::publishesTable));
        }

        private static boolean publishesTable(SystemCall call) {
            return call.name().startsWith("rename")
                    && call.paths().get(1).toString().endsWith(".db");
        }

        /** Returns the directory fsync by the thread that gave the file its name. */
        SystemCall nameIsForced(Path file) {
            SystemCall rename = first(call ->
                    call.name().startsWith("rename") && call.paths().get(1).equals(file));
            return first(
                    call -> call.is("fsync", directory) && call.thread() == rename.thread() && rename.before(call));
        }

        /** Includes calls on the parent of the store's directory. */
        boolean isOnDirectory(SystemCall call) {
            return directory.startsWith(call.paths().get(0));
        }

        /** The directory is opened in order to fsync it. */
        boolean forcesDirectory(SystemCall call) {
            return call.is("openat", directory) || call.is("fsync", directory);
        }
    }
}
