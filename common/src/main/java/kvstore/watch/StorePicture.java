package kvstore.watch;

import java.util.List;

/**
 * A description of a store's log, memtables and tables. With concurrent writes, its parts may differ by a few
 * operations.
 *
 * @param memtables the active memtable, then the frozen memtables, newest first
 * @param tables the tables, in the order in which a read searches them
 */
public record StorePicture(LogPart log, List<MemtablePart> memtables, List<TablePart> tables) {
    /** The value of {@link TablePart#level} if the engine has no levels. */
    public static final int NO_LEVEL = -1;

    /** The value of {@link TablePart#entries} for a file whose format is unknown. */
    public static final long UNKNOWN = -1;

    public StorePicture {
        memtables = List.copyOf(memtables);
        tables = List.copyOf(tables);
    }

    /**
     * The active log.
     *
     * @param bytes its length
     * @param forcedBytes the length known to be fsynced; later bytes may be lost in a power failure
     * @param lastOperation the store-wide sequence number of its last put or delete
     * @param forcedOperation the sequence number of the last durable operation
     */
    public record LogPart(long number, long bytes, long forcedBytes, long lastOperation, long forcedOperation) {}

    /**
     * A memtable, or the map that holds all of a store's data.
     *
     * @param log the number of the corresponding log
     * @param entries the number of puts and deletes in a memtable, or of keys in a map
     * @param limitBytes the size at which it is frozen; 0 if it never is
     */
    public record MemtablePart(long log, long entries, long bytes, long limitBytes) {}

    /**
     * A table on disk.
     *
     * @param name the file name
     * @param level the table's level, or {@link #NO_LEVEL}
     * @param firstKey the first key for display, escaped and possibly truncated
     */
    public record TablePart(String name, int level, long entries, long bytes, String firstKey, String lastKey) {}
}
