package kvstore.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;

/**
 * Range deletion by point deletes, for implementations of {@link KeyValueStore} that have no range tombstones.
 */
public final class RangeDeletes {
    /** Well below the write limit of a server or cluster. */
    private static final int BATCH_BYTES = 64 << 10;

    private RangeDeletes() {}

    /** Writes a batch of deletes. */
    @FunctionalInterface
    public interface Writer {
        void write(WriteBatch batch) throws IOException;
    }

    /** A store that may have range tombstones. */
    public interface Tombstones {
        boolean hasRangeTombstones();
    }

    /** Returns whether the store deletes a range of any size atomically. */
    public static boolean areAtomicIn(KeyValueStore store) {
        return Decorators.innermost(store) instanceof Tombstones engine && engine.hasRangeTombstones();
    }

    /** Deletes the keys that a scan finds, in small batches and ascending order. Not atomic. */
    public static void deleteInBatches(Reader reader, KeyRange range, Writer writer) throws IOException {
        WriteBatch batch = new WriteBatch();
        try (Cursor cursor = reader.scan(range)) {
            while (cursor.next()) {
                if (WriteBatchInternal.operations(batch.delete(cursor.key())).byteSize() >= BATCH_BYTES) {
                    writer.write(batch);
                    batch.clear();
                }
            }
        }
        writer.write(batch);
    }

    /** Writes a batch that has range deletions atomically, retrying if one of the ranges changes concurrently. */
    public static void write(KeyValueStore store, Transactions.SnapshotSource source, WriteBatch batch)
            throws IOException {
        Retries.run(StoreTransaction.DEFAULT_TIMEOUT, _ -> {
            try (Snapshot snapshot = source.snapshot()) {
                writeIf(store, new ReadSet(snapshot, List.of()), batch);
                return batch;
            }
        });
    }

    /**
     * Replaces each range deletion with deletes of the keys that it covers, adds the range to the read set, and calls
     * {@link KeyValueStore#writeIf} with the result.
     */
    public static void writeIf(KeyValueStore store, ReadSet reads, WriteBatch batch) throws IOException {
        NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        ReadSet allReads = withDeletedRanges(reads, batch, keys);
        WriteBatch expanded = new WriteBatch();
        WriteBatchInternal.operations(expanded)
                .commitBy(WriteBatchInternal.operations(batch).commitDeadline());
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            switch (operation.kind()) {
                case PUT -> {
                    WriteBatchInternal.putStored(expanded, operation.key(), operation.value());
                    keys.add(operation.key());
                }
                case DELETE -> expanded.delete(operation.key());
                case DELETE_RANGE -> deleteKeys(keys, WriteBatchInternal.range(operation), expanded);
            }
        }
        store.writeIf(allReads, expanded);
    }

    /**
     * Adds the batch's deleted ranges to the reads. They are merged with the reads that they overlap, so that no entry
     * counts twice.
     *
     * @param storedKeys receives the keys of the merged ranges
     */
    private static ReadSet withDeletedRanges(ReadSet reads, WriteBatch batch, NavigableSet<byte[]> storedKeys)
            throws IOException {
        KeyRangeSet merged = new KeyRangeSet();
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            if (operation.kind() == Operations.Kind.DELETE_RANGE) {
                merged.add(WriteBatchInternal.range(operation));
            }
        }
        List<ReadSet.Read> allReads = new ArrayList<>();
        for (ReadSet.Read read : reads.reads()) {
            if (merged.overlaps(read.range())) {
                merged.add(read.range());
            } else {
                allReads.add(read);
            }
        }
        long cost = allReads.stream().mapToLong(ReadSet.Read::cost).sum();
        for (KeyRange range : merged.ranges()) {
            ReadSet.Read read = readKeys(reads.snapshot(), range, cost, storedKeys);
            allReads.add(read);
            cost += read.cost();
        }
        return new ReadSet(reads.snapshot(), allReads);
    }

    /** @param cost the cost of the reads so far, so that a range that is too large is rejected early */
    private static ReadSet.Read readKeys(Snapshot snapshot, KeyRange range, long cost, NavigableSet<byte[]> keys)
            throws IOException {
        int entries = 0;
        try (Cursor cursor = snapshot.scan(range)) {
            while (cursor.next()) {
                if (cost + ++entries > Limits.MAX_TRANSACTION_READS) {
                    throw new IllegalArgumentException("this store deletes at most " + Limits.MAX_TRANSACTION_READS
                            + " keys atomically, including those that the transaction has read, and "
                            + range.describe() + " has more; KeyValueStore.deleteRange deletes it in steps");
                }
                keys.add(cursor.key());
            }
        }
        return new ReadSet.Read(range, entries);
    }

    private static void deleteKeys(NavigableSet<byte[]> keys, KeyRange range, WriteBatch expanded) {
        for (byte[] key = keys.ceiling(KeyRanges.start(range));
                key != null && range.contains(key);
                key = keys.higher(key)) {
            expanded.delete(key);
            keys.remove(key);
        }
    }
}
