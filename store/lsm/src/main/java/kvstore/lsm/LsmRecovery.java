package kvstore.lsm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.codec.OperationCursor;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Closing;
import kvstore.memtable.Memtable;
import kvstore.wal.LogChain;
import kvstore.wal.LogWriter;
import kvstore.wal.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * Crash recovery for an LSM store.
 *
 * <p>After a clean close there is a single log that ends in a mark; it is replayed and reused. After a crash, no log
 * content is assumed to be durable, because after a failed fsync the operating system may return data that is not on
 * disk. Before the first read, recovery therefore flushes the sealed logs to tables and replaces the active log with a
 * copy of its intact prefix. Anything that a reader sees thus survives the next crash.
 *
 * <p>Recovery can restart from the directory state left by any of its steps.
 */
final class LsmRecovery {
    private final DataDirectory directory;
    private final TableLayer tables;
    private final LogFiles logs;
    private final List<Memtable> memtables = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>();
    private final List<Long> lastOperations = new ArrayList<>();
    private @Nullable LogWriter begunLog;

    /**
     * The result of recovery.
     *
     * @param active the memtable with the contents of the log
     * @param tornTailBytes the number of bytes discarded from the logs
     */
    record Recovered(Memtable active, LogWriter log, long tornTailBytes) {
        /** Returns the last operation that is in tables. */
        long flushedOperation() {
            return log.nextSequence() - 1 - active.versions();
        }
    }

    private LsmRecovery(DataDirectory directory, TableLayer tables) throws IOException {
        this.directory = directory;
        this.tables = tables;
        this.logs = LogFiles.of(directory, tables);
    }

    /** @param tables the newly opened table layer, to which the sealed logs are flushed */
    static Recovered recover(DataDirectory directory, TableLayer tables) throws IOException {
        return tables.hasNoLog()
                ? new RecoveryWithoutLog(directory, tables).run()
                : new LsmRecovery(directory, tables).run();
    }

    private Recovered run() throws IOException {
        try {
            return recoverAll();
        } catch (IOException | RuntimeException | Error e) {
            if (begunLog != null) {
                Closing.after(e, begunLog);
            }
            throw e;
        }
    }

    private Recovered recoverAll() throws IOException {
        LogChain.Outcome outcome =
                LogChain.replay(directory.disk(), logs.needed(), tables.durableOperation(), new IntoMemtables());
        tables.makeDurable();
        for (long obsolete : logs.obsolete()) {
            directory.delete(FileNames.sealedLog(obsolete));
        }
        LogWriter log = makeDurable(outcome);
        tables.recovered(log.nextSequence() - 1);
        Memtable active = log.number() == lastNumber() ? memtables.getLast() : tables.newMemtable();
        return new Recovered(active, log, outcome.tornTailBytes());
    }

    private LogWriter makeDurable(LogChain.Outcome outcome) throws IOException {
        boolean activeWasRead =
                logs.hasActive() && outcome.read() == logs.sealed().size() + 1;
        if (!activeWasRead) {
            return beginAnew(outcome);
        }
        boolean clean = logs.sealed().isEmpty() && outcome.endsInMark();
        flushSealed(logs.sealed().size());
        LogWriter log = begun(
                clean
                        ? LogWriter.resume(
                                directory, FileNames.LOG, lastNumber(), outcome.nextSequence(), outcome.lastBytes())
                        : LogWriter.salvage(
                                directory, FileNames.LOG, lastNumber(), outcome.lastBytes(), outcome.nextSequence()));
        deleteSealed(logs.sealed());
        return log;
    }

    /**
     * Starts a new log when the active log is missing or follows a gap. The logs after the gap must be deleted before
     * the gap is closed; otherwise the next recovery would not detect it.
     */
    private LogWriter beginAnew(LogChain.Outcome outcome) throws IOException {
        int read = outcome.read();
        List<Long> dropped = logs.sealed().subList(read, logs.sealed().size());
        if (!dropped.isEmpty()) {
            deleteSealed(dropped);
            directory.disk().forceDirectory(directory.path());
        }
        LogWriter log = begun(LogWriter.create(
                directory, FileNames.LOG, lastNumber() + 1, outcome.nextSequence(), outcome.syncedTo()));
        flushSealed(read);
        deleteSealed(logs.sealed().subList(0, read));
        return log;
    }

    /** Registers the log to be closed if a later step fails. */
    private LogWriter begun(LogWriter log) {
        begunLog = log;
        return log;
    }

    private void flushSealed(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            tables.add(memtables.get(i), numbers.get(i), lastOperations.get(i), after -> {});
        }
    }

    private void deleteSealed(List<Long> sealed) throws IOException {
        for (int i = sealed.size() - 1; i >= 0; i--) {
            directory.delete(FileNames.sealedLog(sealed.get(i)));
        }
    }

    private long lastNumber() {
        return numbers.getLast();
    }

    /** Replays each log into a memtable of its own. */
    private final class IntoMemtables implements LogChain.Handler {
        @Override
        public void begin(long logNumber) throws IOException {
            logs.checkNumber(numbers.size(), logNumber);
            lastOperations.add(lastOperations.isEmpty() ? 0 : lastOperations.get(numbers.size() - 1));
            numbers.add(logNumber);
            memtables.add(new Memtable()); // no filter: filling one would slow down every open
        }

        @Override
        public void batch(ReadResult.Batch batch) {
            apply(memtables.getLast(), batch.sequence(), batch.operations());
            lastOperations.set(lastOperations.size() - 1, batch.sequence() + batch.count() - 1);
        }

        @Override
        public boolean allowsRanges() {
            return logs.allowsRanges();
        }
    }

    /** Adds a batch to a memtable, assigning consecutive sequence numbers to its operations. */
    static void apply(Memtable memtable, long firstSequence, OperationCursor operation) {
        long sequence = firstSequence;
        while (operation.next()) {
            byte[] bytes = operation.bytes();
            switch (operation.kind()) {
                case PUT ->
                    memtable.put(
                            sequence,
                            bytes,
                            operation.keyOffset(),
                            operation.keyLength(),
                            bytes,
                            operation.valueOffset(),
                            operation.valueLength());
                case DELETE -> memtable.delete(sequence, bytes, operation.keyOffset(), operation.keyLength());
                case DELETE_RANGE -> memtable.deleteRange(sequence, WriteBatchInternal.range(operation));
            }
            sequence++;
        }
    }
}
