package kvstore.simple.lsm;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * The tables of an LSM tree. Week 2 stacks them in a {@link TableStack}; week 3 arranges them in levels. Any number of
 * threads may call {@link #get} and {@link #pin} while one thread adds a table.
 */
public interface Tables extends Closeable {
    /** Opens the existing tables. */
    void recover() throws IOException;

    /** Durably adds a table that is newer than all others. There must be at least one entry. */
    void add(EntryIterator entries) throws IOException;

    /** Returns the key's newest entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) throws IOException;

    /** Returns the sources for a {@link MergeIterator} that starts at {@code from}, newest first. */
    List<EntryIterator> scans(byte[] from);

    /** Returns the current tables, which stay readable until the result is closed. */
    Pinned pin();

    /** A fixed set of tables. */
    interface Pinned extends AutoCloseable {
        /** Like {@link Tables#scans}. */
        List<EntryIterator> scans(byte[] from);

        @Override
        default void close() {}
    }

    /** Returns whether a compaction is pending or running. */
    default boolean isBusy() {
        return false;
    }

    /** Returns the action that compacts all tables, or empty if there is no compaction. */
    default Optional<SimpleStore.Change> fullCompaction() {
        return Optional.empty();
    }

    List<TablePart> describe();
}
