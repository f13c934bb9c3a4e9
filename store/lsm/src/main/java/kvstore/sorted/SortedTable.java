package kvstore.sorted;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyRange;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * An open on-disk table (SSTable) of any format: entries sorted by key, with unique keys.
 *
 * <p><b>Threads.</b> Immutable; any thread may read it without locking until it is closed. Interrupting one reader does
 * not affect the others.
 *
 * <p><b>Errors.</b> Invalid data causes a {@link kvstore.CorruptionException}, never a wrong result. Any other {@code
 * IOException} comes from the disk, and the call may be retried.
 *
 * <p><b>Lifecycle.</b> The owner must close the table after all reads have finished and all cursors are closed.
 */
public interface SortedTable extends Closeable {
    /**
     * Looks up a key in this table.
     *
     * @return a fresh array, {@link Tombstone#MARK} if the key was deleted, {@code null} if the table does not have it
     */
    default byte @Nullable [] get(byte[] key) throws IOException {
        return get(key, null);
    }

    /** Like {@link #get(byte[])}, and records the steps in the trace, if there is one. */
    byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException;

    /**
     * Returns a source for one multi-get, whose lookups may share what they read from the file. It becomes invalid when
     * the calling thread reads a table in any other way.
     */
    default KeyBatch.Source lookups() {
        return this::get;
    }

    /**
     * Returns an ascending cursor over a range, including tombstones. Nothing is read until the cursor first advances.
     */
    EntryCursor ascending(KeyRange range);

    /** Returns a descending cursor over a range, including tombstones. */
    EntryCursor descending(KeyRange range);

    /** Returns the number of entries, including tombstones. */
    long entries();

    /** Returns the size of the file. */
    long sizeBytes();

    /** Returns the heap usage of the table's index and filter, or 0 if the format does not account for it. */
    default long memoryBytes() {
        return 0;
    }

    /** Returns the last checksum in the file, which covers all other checksums and thus identifies the table. */
    int lastChecksum();

    /** Returns the file offset of the last checksum. */
    long lastChecksumOffset();

    /** Returns a copy of the first key, or an empty array (never a valid key) if the table is empty. */
    byte[] smallestKey();

    /** Returns a copy of the last key, or an empty array (never a valid key) if the table is empty. */
    byte[] largestKey();

    Path path();

    /** Returns the file name. */
    default String name() {
        return String.valueOf(path().getFileName());
    }

    /** Closes the file. Idempotent. */
    @Override
    void close() throws IOException;
}
