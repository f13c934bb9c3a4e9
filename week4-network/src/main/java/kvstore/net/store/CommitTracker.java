package kvstore.net.store;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.ReadSet;
import kvstore.Reader;
import kvstore.WriteBatch;
import kvstore.WriteBatchInternal;
import kvstore.codec.OperationCursor;

/**
 * Validation of optimistic transactions for a layer that serializes the writes to a store, such as a server. Ranges are
 * read again outside the write path, so a large range or one full of tombstones delays only its own transaction.
 *
 * <ol>
 *   <li>The committing thread registers the read set, and then compares it with the store: {@link #validate}.
 *   <li>The writer applies each batch, and then checks it against the registered read sets: {@link #written}. Every
 *       write since the snapshot is therefore seen by at least one of these two steps.
 *   <li>The writer decides the commit without reading the store: {@link Commit#firstChanged}.
 * </ol>
 *
 * <p><b>Threads.</b> Any for {@link #validate}; one writer at a time for the other two steps.
 */
public final class CommitTracker {
    /** The result of {@link Commit#firstChanged} if the transaction may commit. */
    public static final int UNCHANGED = -1;

    /** Guarded by itself. */
    private final Set<Commit> registered = new HashSet<>();

    /** Registers a read set and compares it with the current state of the store. The caller must close the result. */
    public Commit validate(ReadSet reads, Reader current) throws IOException {
        Commit commit = new Commit(reads.reads());
        synchronized (registered) {
            registered.add(commit);
        }
        try {
            commit.compare(reads, current);
            return commit;
        } catch (IOException | RuntimeException | Error e) {
            commit.close();
            throw e;
        }
    }

    /** Reports a batch without range deletions once it is visible to readers, or has failed and may be visible. */
    public void written(WriteBatch batch) {
        written(() -> keysOf(batch));
    }

    /** @param sortedKeys called only if a transaction is registered */
    void written(Supplier<NavigableSet<byte[]>> sortedKeys) {
        List<Commit> commits;
        synchronized (registered) {
            if (registered.isEmpty()) {
                return;
            }
            commits = List.copyOf(registered);
        }
        NavigableSet<byte[]> keys = sortedKeys.get();
        commits.forEach(commit -> commit.checkAgainst(keys));
    }

    private static NavigableSet<byte[]> keysOf(WriteBatch batch) {
        NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            keys.add(operation.key());
        }
        return keys;
    }

    /** A transaction between its validation and its write. */
    public final class Commit implements AutoCloseable {
        private final List<ReadSet.Read> reads;

        /** The index of a read that has changed. Set by the committing thread or the writer, and never reset. */
        private volatile int changed = UNCHANGED;

        // The earliest expiry time of the entries that were read, and the index of its read. Set by compare().
        private Instant validUntil = Instant.MAX;
        private int firstToExpire = UNCHANGED;

        private Commit(List<ReadSet.Read> reads) {
            this.reads = reads;
        }

        private void compare(ReadSet all, Reader current) throws IOException {
            for (int i = 0; i < reads.size() && changed == UNCHANGED; i++) {
                try {
                    Instant expiry = new ReadSet(all.snapshot(), List.of(reads.get(i))).validate(current);
                    if (expiry.isBefore(validUntil)) {
                        validUntil = expiry;
                        firstToExpire = i;
                    }
                } catch (ConflictException e) {
                    changed = i;
                }
            }
        }

        /** Records a conflict if one of the keys is in a range that the transaction has read. */
        void checkAgainst(NavigableSet<byte[]> writtenKeys) {
            for (int i = 0; i < reads.size() && changed == UNCHANGED && !writtenKeys.isEmpty(); i++) {
                KeyRange range = reads.get(i).range();
                byte[] first = writtenKeys.ceiling(Objects.requireNonNullElse(range.from(), new byte[0]));
                if (first != null && range.contains(first)) {
                    changed = i;
                }
            }
        }

        /**
         * Returns the index of a read that has changed or expired, or {@link #UNCHANGED}.
         *
         * @param now the store's time
         */
        public int firstChanged(Instant now) {
            return changed == UNCHANGED && now.isAfter(validUntil) ? firstToExpire : changed;
        }

        /** Returns the number of reads. */
        int size() {
            return reads.size();
        }

        @Override
        public void close() {
            synchronized (registered) {
                registered.remove(this);
            }
        }
    }
}
