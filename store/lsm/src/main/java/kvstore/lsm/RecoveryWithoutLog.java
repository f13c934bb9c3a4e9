package kvstore.lsm;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.wal.LogReader;
import kvstore.wal.LogWriter;
import kvstore.wal.ReadResult;

/**
 * Recovery for a store that ran without a log, so that all its data is in tables. Any logs present were left by a
 * crash: an old log is already flushed, and a new log is still empty. A log with other operations means that the table
 * list is a stale copy.
 */
final class RecoveryWithoutLog {
    private final DataDirectory directory;
    private final TableLayer tables;

    RecoveryWithoutLog(DataDirectory directory, TableLayer tables) {
        this.directory = directory;
        this.tables = tables;
    }

    LsmRecovery.Recovered run() throws IOException {
        check();
        tables.makeDurable();
        long next = tables.tables().nextLog();
        long last = tables.durableOperation();
        LogWriter log = tables.needsLogs()
                ? LogWriter.create(directory, FileNames.LOG, next, last + 1, last)
                : LogWriter.none(next, last + 1);
        try {
            removeLogs(log);
            tables.recovered(last);
            return new LsmRecovery.Recovered(tables.newMemtable(), log, 0);
        } catch (IOException | RuntimeException | Error e) {
            try (log) {
                throw e;
            }
        }
    }

    /** Throws if a log contradicts the table list. Changes nothing. */
    void check() throws IOException {
        for (String name : directory.list()) {
            if (isLog(name)) {
                check(directory.file(name));
            }
        }
    }

    private void check(Path file) throws IOException {
        long next = tables.tables().nextLog();
        try (LogReader log = LogReader.open(directory.disk(), file).allowingRanges(true)) {
            boolean empty = log.number() == next && !(log.next() instanceof ReadResult.Batch);
            if (log.number() >= next && !empty) {
                throw new CorruptionException(
                        file,
                        0,
                        "a log before number " + next + ", because all else is in tables",
                        "log " + log.number());
            }
        }
    }

    private void removeLogs(LogWriter current) throws IOException {
        for (String name : directory.list()) {
            if (isLog(name) && !(current.hasFile() && name.equals(FileNames.LOG))) {
                directory.delete(name);
            }
        }
    }

    private static boolean isLog(String name) {
        return name.equals(FileNames.LOG) || FileNames.sealedLogNumber(name).isPresent();
    }
}
