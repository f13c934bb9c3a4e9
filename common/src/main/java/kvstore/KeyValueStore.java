package kvstore;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import kvstore.internal.RangeDeletes;
import kvstore.internal.Retries;
import kvstore.internal.TransactionCounters;
import kvstore.internal.Transactions;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * A persistent, ordered map of byte strings. Keys are ordered as unsigned bytes. An empty value is a value, not a
 * deletion.
 *
 * <p><b>Durability.</b> {@link Durability} says how durable a write is when the call returns. After a crash, the store
 * contains a prefix of the committed writes: at least all durable ones, and no write without the earlier ones.
 *
 * <p><b>Errors.</b> After the first write, fsync or rename that fails, all writes throw {@link WritesStoppedException}
 * until the store is reopened. Reads still work. The failed write itself may or may not be in the reopened store.
 *
 * <p><b>Limits.</b> Keys have 1 byte to 64 KiB, values 0 bytes to 64 MiB (see {@link Limits}).
 *
 * <p><b>Threads.</b> All methods are thread-safe. Interrupting a caller does not affect other threads.
 */
public interface KeyValueStore extends Reader, Closeable {
    /**
     * {@inheritDoc} An embedded store reads all keys from one snapshot. On a remote store, each key is read at its own
     * instant; use a snapshot or a transaction for a consistent view.
     */
    @Override
    default List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        try (Snapshot snapshot = snapshot()) {
            return snapshot.getAll(keys);
        }
    }

    /** Sets the value of a key. Both arrays may be reused once the call returns. */
    void put(byte[] key, byte[] value) throws IOException;

    /**
     * Sets a value with a time to live (TTL). Once the TTL has elapsed, the entry is invisible to all readers and never
     * reappears. The next compaction reclaims its space.
     *
     * @param timeToLive at least a millisecond
     */
    default void put(byte[] key, byte[] value, Duration timeToLive) throws IOException {
        write(new WriteBatch().put(key, value, timeToLive));
    }

    /** Deletes a key. A missing key is not an error. */
    void delete(byte[] key) throws IOException;

    /** Applies a batch atomically, for readers and across crashes. An empty batch does nothing. */
    void write(WriteBatch batch) throws IOException;

    /**
     * Like {@link #write(WriteBatch)}, and records the steps.
     *
     * @param trace receives the steps; {@code null} to record nothing
     */
    default void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        write(batch);
        if (trace != null) {
            trace.note(Action.ALL).as(Outcome.DONE, "this engine does not report how it writes");
        }
    }

    /**
     * Deletes all keys of a range.
     *
     * <p>An embedded {@code leveled} store does this atomically and in constant time, and reclaims the space in the
     * background. Other stores scan the range and delete its keys in small batches. Readers may then see a part of the
     * range deleted, keys inserted during the call may remain, and after a failure the call must be repeated. For an
     * atomic deletion on those stores, use {@link WriteBatch#deleteRange}.
     */
    default void deleteRange(KeyRange range) throws IOException {
        RangeDeletes.deleteInBatches(this, range, this::write);
    }

    /** Runs a transaction with the {@linkplain StoreTransaction#DEFAULT_TIMEOUT default timeout}. */
    default <T extends @Nullable Object> T transact(StoreTransaction.Body<T> body) throws IOException {
        return transact(StoreTransaction.DEFAULT_TIMEOUT, body);
    }

    /**
     * Runs the body in a transaction, commits it, and returns the body's result. After a conflict, runs the body again;
     * this process's transactions that update the same key then take turns. Any other exception is propagated without a
     * retry, so a transaction never commits twice. If the body throws, nothing is written. An {@link java.io.UncheckedIOException}
     * of the body, as from a typed map, is replaced by its cause. Only an {@link UnknownOutcome} may have committed.
     *
     * @param timeout the limit for all attempts together, including the waits between them
     * @throws TransactionTimeoutException if no attempt reached its commit in time; nothing was written
     */
    default <T extends @Nullable Object> T transact(Duration timeout, StoreTransaction.Body<T> body)
            throws IOException {
        Objects.requireNonNull(body, "body");
        return Retries.run(timeout, retries -> {
            try (StoreTransaction transaction = beginTransaction(retries.remaining())) {
                if (retries.isRetrying()) {
                    TransactionCounters.countRetry(this, transaction);
                }
                T result = retries.runBody(body, transaction);
                transaction.commit();
                return result;
            }
        });
    }

    /** Like {@link #transact(StoreTransaction.Body)}, for a body without a result. */
    default void runInTransaction(StoreTransaction.VoidBody body) throws IOException {
        runInTransaction(StoreTransaction.DEFAULT_TIMEOUT, body);
    }

    /** Like {@link #transact(Duration, StoreTransaction.Body)}, for a body without a result. */
    default void runInTransaction(Duration timeout, StoreTransaction.VoidBody body) throws IOException {
        Objects.requireNonNull(body, "body");
        transact(timeout, transaction -> {
            body.run(transaction);
            return body;
        });
    }

    /** Begins a transaction with the {@linkplain StoreTransaction#DEFAULT_TIMEOUT default timeout}. */
    default StoreTransaction beginTransaction() throws IOException {
        return beginTransaction(StoreTransaction.DEFAULT_TIMEOUT);
    }

    /** Begins a transaction, which the caller commits, retries and closes. {@link #transact} does all three. */
    default StoreTransaction beginTransaction(Duration timeout) throws IOException {
        return Transactions.begin(this, this::snapshot, timeout);
    }

    /**
     * Applies a batch atomically if the ranges of the read set are unchanged since its snapshot. Transactions commit
     * through this method, and it is the only one that a store must implement to support them. An empty batch is not
     * validated, because reads from one snapshot are consistent.
     *
     * @throws ConflictException if a range has changed; nothing was written
     * @throws IllegalArgumentException if the ranges and the batch span shards that cannot commit together, such as
     *     sharded servers; nothing was written
     * @throws UnsupportedOperationException if this store does not support transactions
     */
    default void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        throw new UnsupportedOperationException(
                "this store does not support transactions: class=" + getClass().getName());
    }

    /** A view of the data as committed now. Close it, because it retains memory and disk space. */
    Snapshot snapshot() throws IOException;

    /**
     * Waits until all writes that were acknowledged before the call are on stable storage, in every durability mode.
     */
    void sync() throws IOException;

    /** Writes the data in memory to the engine's files, and waits until they are durable. */
    void flush() throws IOException;

    /**
     * Compacts the tables that overlap a range, removing overwritten and deleted data, and waits for completion.
     * Calling it is optional: an engine that supports compaction also compacts in the background.
     *
     * @throws UnsupportedOperationException if this engine does not compact
     */
    default void compact(KeyRange range) throws IOException {
        throw new UnsupportedOperationException("this engine does not compact");
    }

    /**
     * Writes a consistent copy while the store is in use. The copy is a store of its own, which shares no file with
     * this one, and contains at least all writes that were acknowledged before the call. It needs as much space as the
     * data, unless the file system clones files. If the call fails, it leaves no copy. A corrupt table makes it fail.
     *
     * @param directory is created; if it exists, it must be empty
     */
    void checkpoint(Path directory) throws IOException;

    /**
     * Like {@link #checkpoint(Path)}, but the copy may share tables with this store.
     *
     * @param mode {@link CheckpointMode#HARD_LINK} saves time and space; an engine without tables copies its files
     *     anyway
     */
    default void checkpoint(Path directory, CheckpointMode mode) throws IOException {
        Objects.requireNonNull(mode, "mode");
        checkpoint(directory);
    }

    /**
     * Returns the time that deadlines are compared with: the system time.
     */
    default Instant time() {
        return Instant.now();
    }

    /** The current statistics. */
    StoreStats stats();

    /**
     * The current log, memtables and tables. Takes time in proportion to the number of tables, and blocks no other
     * thread.
     */
    StorePicture picture();

    /**
     * Makes all acknowledged writes durable, and releases the directory. Open snapshots and cursors then throw {@link
     * IllegalStateException}. A second call does nothing.
     *
     * @throws WritesStoppedException if some writes cannot be made durable because of an earlier failure; the directory
     *     is released anyway
     */
    @Override
    void close() throws IOException;
}
