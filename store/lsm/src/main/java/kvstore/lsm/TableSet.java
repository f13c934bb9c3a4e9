package kvstore.lsm;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import kvstore.KeyRange;
import kvstore.explain.Trace;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.KeyBatch;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of a store's tables (a Version in RocksDB). Views retain and release the set, and its tables stay
 * open while any view references it.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free.
 */
public interface TableSet {
    /**
     * Returns the value of a key, {@link kvstore.sorted.Tombstone#MARK} if it was deleted, or {@code null} if no table
     * has it.
     *
     * @param trace records the lookup steps; may be {@code null}
     */
    byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException;

    /** Like {@link #get}, for the unresolved keys of a multi-get. */
    default void getAll(KeyBatch batch) throws IOException {
        batch.search(key -> get(key, null));
    }

    /**
     * Appends cursors over a range to the list. If two cursors may contain the same key, the newer one comes first.
     *
     * @param trace records each cursor's statistics when it is closed; may be {@code null}
     */
    void addCursors(KeyRange range, boolean descending, List<EntryCursor> newestFirst, @Nullable Trace trace);

    /** Returns the number of the first log that has not been flushed to these tables. */
    long nextLog();

    /** Returns the file numbers of the tables. */
    Collection<Long> numbers();

    /** Returns the number of tables. */
    int count();

    /** Returns the total size of the table files. */
    long bytes();

    /** Returns the total number of entries, including tombstones and overwritten values. */
    long entries();

    /** Describes the tables, in the order in which {@link #get} searches them. */
    List<StorePicture.TablePart> picture();

    void retain();

    void release();
}
