package kvstore.lsm;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.StoreStats;
import kvstore.clock.ReadTime;
import kvstore.directory.DataDirectory;
import kvstore.memtable.Memtable;

/**
 * The on-disk part of an LSM store: its tables and the metadata that lists them. The store flushes full memtables to
 * the layer and reads from its current {@link TableSet}. Any other work on the tables is internal to the layer.
 *
 * <p><b>Lifecycle.</b> {@link TableLayout#open} changes nothing on disk. Recovery then adds the contents of the sealed
 * logs and reports the last durable operation. After that, background work starts and stops, and finally the layer is
 * closed.
 *
 * <p><b>Threads.</b> Calls to {@link #add} must not overlap; all other methods may be called from any thread.
 */
public interface TableLayer extends Closeable {
    /** Returns the current tables, without retaining them. */
    TableSet tables();

    /** Returns the last operation known to have been durable. The logs must extend at least that far. */
    long durableOperation();

    /**
     * Returns whether each memtable needs a log while the store is open. Some layers can order their tables without
     * logs.
     */
    default boolean needsLogs() {
        return true;
    }

    /**
     * Returns whether the directory has no log, because all operations up to {@link #durableOperation} are in tables.
     */
    default boolean hasNoLog() {
        return false;
    }

    /** Returns whether {@link #add} accepts memtables with range deletions. */
    default boolean supportsRanges() {
        return false;
    }

    /** Returns an empty memtable configured for this layer. */
    default Memtable newMemtable() {
        return new Memtable();
    }

    /** Returns the exception for a missing log that must exist unless the layer has lost tables. */
    default CorruptionException missingLog(Path log) {
        return DataDirectory.missing(log);
    }

    /** Makes the state found by {@link TableLayout#open} durable. Recovery calls this before it changes anything. */
    default void makeDurable() throws IOException {}

    /**
     * Flushes a frozen memtable to a table. When this method returns, the memtable's log is no longer needed.
     *
     * @param log the number of the memtable's log, if it had one
     * @param lastOperation the memtable's last operation; afterwards the tables hold all operations up to it
     * @param publish receives the table set that includes the new table, before any later set is published
     * @return the number of bytes written
     */
    long add(Memtable memtable, long log, long lastOperation, Consumer<TableSet> publish) throws IOException;

    /** Called when recovery has made all operations up to the given one durable, and any required logs exist. */
    void recovered(long lastOperation) throws IOException;

    /** Starts the layer's background work, if it has any. */
    default void beginWork(StoreCallbacks callbacks) {}

    /** Callbacks into the store for background work. */
    interface StoreCallbacks {
        /** Publishes to readers a table set whose contents are equivalent to the previous set's. */
        void publish(TableSet merged);

        /**
         * Flushes the active memtable if it holds at least this many bytes, or may make that many obsolete: a
         * small tombstone can shadow a large value, and a range tombstone any amount.
         *
         * <p>A failed flush stops writes. This optional one is therefore skipped if the disk lacks the space, and blocks,
         * so that the caller's next compaction cannot take that space.
         */
        void flushBeyond(long bytes) throws IOException;

        /** Returns the time that compaction uses to drop expired entries. */
        ReadTime now();
    }

    /** Returns whether background work is running or due. */
    default boolean isBusy() {
        return false;
    }

    /** Cancels background work and waits for it to stop. */
    default void endWork() {}

    /**
     * Records on close that all operations up to the given one are durable. Best effort: a full or failing disk must
     * not prevent the store from closing, and the previously recorded value remains correct.
     */
    void closing(long lastOperation);

    /** Returns the write delay for this many bytes that lets background work keep up. */
    default long delayNanos(long bytes) {
        return 0;
    }

    /** Returns whether this layer supports compaction. */
    default boolean compacts() {
        return false;
    }

    /** Compacts all tables that may contain keys in the range, and waits for completion. */
    default void compact(KeyRange range) throws IOException {}

    /** Called before a checkpoint copies a table. Throws if the table is corrupt. */
    void checkBeforeCopy(Path table) throws IOException;

    /**
     * Writes the file that lists the set's tables into a directory that holds copies of them.
     *
     * @param lastOperation the last operation in the copied tables
     */
    void writeList(Path target, TableSet tables, long lastOperation) throws IOException;

    /** Returns the given statistics with the layer's own added. */
    default StoreStats addTo(StoreStats stats) {
        return stats;
    }
}
