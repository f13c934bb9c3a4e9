package kvstore;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A strictly serializable transaction with optimistic concurrency control. Reads see a snapshot, overlaid with the
 * transaction's own writes. Writes are buffered, and {@link #commit} applies them atomically if nothing that the
 * transaction has read has changed. No locks are held before the commit. {@link KeyValueStore#transact} also retries
 * after a conflict.
 *
 * <p><b>Conflicts.</b> A get conflicts with a change of its key, even if the key was absent. A scan conflicts with a
 * change, insertion or deletion between its start and the last key that it returned, or in its whole range once {@link
 * Cursor#next} has returned {@code false}. Writes outside transactions and expired TTLs count as changes. Writes alone
 * never conflict, and neither does a commit without writes. On a remote store, a read throws {@link ConflictException}
 * if the snapshot is lost or, in a sharded cluster, if its keys were changing while the transaction began.
 *
 * <p><b>Limits.</b> A transaction reads at most {@link Limits#MAX_TRANSACTION_READS} distinct entries, excluding {@link
 * #unchecked} reads. Its writes have the limits of a {@link WriteBatch}. A call that exceeds a limit throws {@link
 * IllegalArgumentException}. After the transaction's timeout, calls throw {@link TransactionTimeoutException}.
 *
 * <p><b>Threads.</b> A transaction and its cursors are confined to the thread that began it. Calls from another thread,
 * and calls after the transaction has ended, throw {@link IllegalStateException}.
 *
 * <p><b>Lifecycle.</b> Close the transaction, because its snapshot retains memory and disk space.
 */
public interface StoreTransaction extends Reader, Closeable {
    /** The timeout of a transaction that is started without one: one minute. */
    Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    /** The work of a transaction. It may run several times, so it must have no effects outside the transaction. */
    @FunctionalInterface
    interface Body<T extends @Nullable Object> {
        /** Reads and writes through the transaction, without committing or closing it. */
        T run(StoreTransaction transaction) throws IOException;
    }

    /** A {@link Body} without a result. */
    @FunctionalInterface
    interface VoidBody {
        /** Reads and writes through the transaction, without committing or closing it. */
        void run(StoreTransaction transaction) throws IOException;
    }

    /** Sets the value of a key, and removes its TTL. Both arrays may be reused once the call returns. */
    void put(byte[] key, byte[] value) throws IOException;

    /**
     * Sets a value with a time to live (TTL), which starts at the commit.
     *
     * @param timeToLive at least a millisecond
     */
    void put(byte[] key, byte[] value, Duration timeToLive) throws IOException;

    /** Sets the value of a key, and keeps its TTL, if it has one. May count as a read of the key. */
    default void putKeepingTtl(byte[] key, byte[] value) throws IOException {
        Entry entry = find(key);
        if (entry == null || entry.timeToLive().isEmpty()) {
            put(key, value);
        } else {
            put(key, value, entry.timeToLive().get());
        }
    }

    /** Deletes a key. A missing key is not an error. */
    void delete(byte[] key) throws IOException;

    /** Deletes all keys of a range, with the limits of {@link WriteBatch#deleteRange}. */
    void deleteRange(KeyRange range) throws IOException;

    /**
     * Returns a view whose reads see the same data but are not validated at the commit. They cause no conflicts and
     * have no limit. The transaction is serializable only if its writes do not depend on them.
     */
    Reader unchecked();

    /**
     * Applies the writes atomically, with the store's durability. Ends the transaction, whether or not it succeeds.
     *
     * @throws ConflictException if data that the transaction read have changed; nothing was written
     * @throws TransactionTimeoutException if the timeout elapsed before the store began to write; nothing was written
     * @throws IOException after any other failure; nothing was written, unless it is an {@link UnknownOutcome}
     */
    void commit() throws IOException;

    /** Discards the writes and closes the transaction's cursors. Does nothing if the transaction has ended. */
    @Override
    void close() throws IOException;
}
