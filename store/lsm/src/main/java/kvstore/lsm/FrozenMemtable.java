package kvstore.lsm;

import java.io.IOException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.memtable.Memtable;
import kvstore.wal.LogWriter;
import kvstore.watch.StoreEvent;
import org.jspecify.annotations.Nullable;

/** An immutable memtable that awaits a flush, together with the log, if any, that protects it until then. */
final class FrozenMemtable {
    private final Memtable memtable;
    private final LogWriter log;
    private final String logFile;
    private final long lastOperation;

    /**
     * @param log the sealed log, which takes no more appends but may still need an fsync
     * @param logFile the log's file name
     * @param lastOperation the last operation in this memtable or an earlier one
     */
    FrozenMemtable(Memtable memtable, LogWriter log, String logFile, long lastOperation) {
        this.memtable = memtable;
        this.log = log;
        this.logFile = logFile;
        this.lastOperation = lastOperation;
    }

    Memtable memtable() {
        return memtable;
    }

    LogWriter log() {
        return log;
    }

    long lastOperation() {
        return lastOperation;
    }

    /** Returns the number of the log, which is also that of the table that replaces it. */
    long number() {
        return log.number();
    }

    /** Closes and deletes the log. Call only after the memtable has been flushed. */
    void removeLog(DataDirectory directory) throws IOException {
        log.close();
        if (log.hasFile()) {
            directory.delete(logFile);
        }
    }

    /** See {@link Memtable#get}. */
    byte @Nullable [] get(byte[] key, long sequence, @Nullable Trace trace) {
        if (trace != null) {
            trace.at(Place.Kind.FROZEN_MEMTABLE, name());
        }
        return memtable.get(key, sequence, trace);
    }

    /** Returns the event that reports the freezing of this memtable. */
    StoreEvent event() {
        return new StoreEvent.MemtableFrozen(number(), memtable.versions(), memtable.usedBytes());
    }

    /** Returns a display name based on the memtable's log. */
    String name() {
        return "memtable of " + FileNames.sealedLog(number());
    }
}
