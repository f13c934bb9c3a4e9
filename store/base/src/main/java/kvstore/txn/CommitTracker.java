package kvstore.txn;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.function.Supplier;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.internal.ExpiryClock;
import kvstore.internal.WriteBatchInternal;
import org.jspecify.annotations.Nullable;

/**
 * Validation of optimistic transactions for a layer that serializes the writes to a store. A transaction commits in
 * three steps:
 *
 * <ol>
 *   <li>Its thread {@linkplain #register registers} the read set. From then on, the writer checks each write against it.
 *   <li>Its thread {@linkplain Commit#compare reads the ranges again}, to detect writes before the registration.
 *   <li>The writer rejects the transaction if either check has found a {@linkplain Commit#conflict conflict}.
 * </ol>
 *
 * <p>The writer never reads the store, so a slow range or a failing read delays and fails only its own transaction.
 * The registered reads are indexed, so the cost of checking a write is logarithmic in their number. A transaction leaves
 * the index at its first conflict.
 *
 * <p><b>Threads.</b> Any number of transactions, and one writer at a time. A transaction registers and then reads; the
 * writer publishes and then checks the registered transactions. Every write is therefore seen by at least one of them.
 */
public final class CommitTracker {
    /** Guarded by this. */
    private final Map<Object, Commit> registered = new HashMap<>();

    /** The reads of the registered transactions that no write has conflicted with. Guarded by this. */
    private final IntervalTree<IndexedRead> index = new IntervalTree<>();

    /** A transaction that registered alone. It enters the index only if a write must be checked. Guarded by this. */
    private @Nullable Commit unindexed;

    /** Whether {@link #registered} is empty, readable without the monitor. */
    private volatile boolean empty = true;

    /** Writer only. */
    private final OperationCursor operation = new OperationCursor();

    /**
     * The reason why a transaction cannot commit.
     *
     * @param read the index of a read that has changed or expired
     * @param range the written keys if they are known, or else the range of that read
     */
    public record Conflict(int read, KeyRange range) {}

    private record IndexedRead(Commit commit, int read) {}

    /** Registers a read set under a unique identifier. The caller must close the result. */
    public synchronized Commit register(Object id, ReadSet reads) {
        Commit commit = new Commit(id, reads);
        if (registered.isEmpty()) {
            unindexed = commit;
        } else {
            commit.enterIndex();
        }
        registered.put(id, commit);
        empty = false;
        return commit;
    }

    /** Registers a read set and compares it with the current state of the store. The caller must close the result. */
    public Commit validate(ReadSet reads, KeyValueStore current) throws IOException {
        Commit commit = register(new Object(), reads);
        try {
            commit.compare(current);
            return commit;
        } catch (IOException | RuntimeException | Error e) {
            commit.close();
            throw e;
        }
    }

    /** Returns the transaction that is registered under an identifier, if any. */
    public synchronized @Nullable Commit find(Object id) {
        return registered.get(id);
    }

    public boolean isEmpty() {
        return empty;
    }

    /** Reports a batch. This is required once it is visible to readers, or has failed and may be visible. */
    public void written(Operations batch) {
        if (!isEmpty()) {
            operation.reset(batch);
            while (operation.next()) {
                written(WriteBatchInternal.range(operation));
            }
        }
    }

    /** Reports a batch by its keys, which are requested only if a transaction is registered. */
    public void written(Supplier<NavigableSet<byte[]>> sortedKeys) {
        if (!isEmpty()) {
            sortedKeys.get().forEach(key -> written(KeyRange.only(key)));
        }
    }

    private synchronized void written(KeyRange keys) {
        if (unindexed != null) {
            unindexed.enterIndex();
            unindexed = null;
        }
        for (IndexedRead found = index.findOverlapping(keys); found != null; found = index.findOverlapping(keys)) {
            found.commit.conflict = new Conflict(found.read, keys);
            found.commit.leaveIndex();
        }
    }

    /** A transaction between its registration and its write. */
    public final class Commit implements AutoCloseable {
        private final Object id;
        private final ReadSet reads;

        /** Guarded by the tracker. */
        private final List<IntervalTree.Node<IndexedRead>> indexed = new ArrayList<>();

        /** Set by the transaction's thread or the writer, and never reset. */
        private volatile @Nullable Conflict conflict;

        // Set by compare(), and published by the handoff to the writer.
        private long validUntil = Long.MAX_VALUE;
        private int firstToExpire;

        private Commit(Object id, ReadSet reads) {
            this.id = id;
            this.reads = reads;
        }

        /** Reads the ranges again. If one differs from the snapshot, records a conflict and returns {@code true}. */
        public boolean compare(KeyValueStore current) throws IOException {
            for (int i = 0; i < size() && conflict == null; i++) {
                try {
                    ReadSet one =
                            new ReadSet(reads.snapshot(), List.of(reads.reads().get(i)));
                    Lagged<Instant> expiry = Lagged.read(current, () -> one.validate(current));
                    if (expiry.value().isBefore(Instant.MAX) && expiry.steady(expiry.value()) < validUntil) {
                        validUntil = expiry.steady(expiry.value());
                        firstToExpire = i;
                    }
                } catch (ConflictException e) {
                    conflict = new Conflict(i, range(i));
                    return true;
                }
            }
            return false;
        }

        /** Records a conflict if one of the keys is in a range that the transaction has read. */
        public void checkAgainst(NavigableSet<byte[]> writtenKeys) {
            for (int i = 0; i < size() && conflict == null && !writtenKeys.isEmpty(); i++) {
                byte[] first = writtenKeys.ceiling(Objects.requireNonNullElse(range(i).from(), new byte[0]));
                if (first != null && range(i).contains(first)) {
                    conflict = new Conflict(i, KeyRange.only(first));
                }
            }
        }

        /** Returns the earliest deadline of the entries that were read, in steady time, or {@link Long#MAX_VALUE}. */
        public long validUntil() {
            return validUntil;
        }

        /**
         * Keeps readers from finding an entry expired that the transaction has read. Call it before {@link #conflict},
         * and run the result once the transaction's writes are visible or have failed.
         */
        public Runnable holdExpiry(KeyValueStore store) {
            // Without the check, overlapping retries could keep an entry alive forever.
            return validUntil == Long.MAX_VALUE || conflict(store) != null
                    ? () -> {}
                    : ExpiryClock.of(store).holdExpiry(validUntil);
        }

        /** Records a conflict if an entry that was read has expired, and returns the conflict, if any. */
        public @Nullable Conflict conflict(KeyValueStore store) {
            if (conflict == null && validUntil < Long.MAX_VALUE && Lagged.steadyNow(store) > validUntil) {
                conflict = new Conflict(firstToExpire, range(firstToExpire));
            }
            return conflict;
        }

        /** Throws the conflict that has been recorded, if any. */
        public void throwIfConflicting() throws ConflictException {
            Conflict found = conflict;
            if (found != null) {
                throw new ConflictException(found.range());
            }
        }

        /** Returns the number of reads. */
        public int size() {
            return reads.reads().size();
        }

        private KeyRange range(int read) {
            return reads.reads().get(read).range();
        }

        /** Stops checking writes against this transaction. Further calls have no effect. */
        @Override
        public void close() {
            synchronized (CommitTracker.this) {
                leaveIndex();
                if (equals(unindexed)) {
                    unindexed = null;
                }
                if (registered.remove(id, this) && registered.isEmpty()) {
                    empty = true;
                }
            }
        }

        private void enterIndex() {
            for (int i = 0; i < size(); i++) {
                if (!range(i).isEmpty()) {
                    indexed.add(index.add(range(i), new IndexedRead(this, i)));
                }
            }
        }

        private void leaveIndex() {
            indexed.forEach(index::remove);
            indexed.clear();
        }
    }
}
