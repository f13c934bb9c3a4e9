package kvstore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import kvstore.codec.OperationCursor;

/**
 * Range deletion by point deletes, for implementations of {@link KeyValueStore} that have no range tombstones.
 * Applications do not need it.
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

    /** Deletes the keys that a scan finds, in small batches and ascending order. Not atomic. */
    public static void deleteInBatches(Reader reader, KeyRange range, Writer writer) throws IOException {
        WriteBatch batch = new WriteBatch();
        try (Cursor cursor = reader.scan(range)) {
            while (cursor.next()) {
                if (batch.delete(cursor.key()).operations.byteSize() >= BATCH_BYTES) {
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
        Transactions.retry(StoreTransaction.DEFAULT_TIMEOUT, remaining -> {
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
        List<ReadSet.Read> allReads = new ArrayList<>(reads.reads());
        long cost = allReads.stream().mapToLong(ReadSet.Read::cost).sum();
        NavigableSet<byte[]> puts = new TreeSet<>(Arrays::compareUnsigned);
        WriteBatch expanded = new WriteBatch();
        OperationCursor operation = new OperationCursor().reset(batch.operations);
        while (operation.next()) {
            switch (operation.kind()) {
                case PUT -> {
                    WriteBatchInternal.putStored(expanded, operation.key(), operation.value());
                    puts.add(operation.key());
                }
                case DELETE -> expanded.delete(operation.key());
                case DELETE_RANGE -> {
                    KeyRange range = WriteBatchInternal.range(operation);
                    ReadSet.Read read = deleteStored(reads.snapshot(), range, cost, expanded);
                    allReads.add(read);
                    cost += read.cost();
                    deletePuts(puts, range, expanded);
                }
            }
        }
        store.writeIf(new ReadSet(reads.snapshot(), allReads), expanded);
    }

    /** @param cost the cost of the reads so far, so that a range that is too large is rejected early */
    private static ReadSet.Read deleteStored(Snapshot snapshot, KeyRange range, long cost, WriteBatch expanded)
            throws IOException {
        int entries = 0;
        try (Cursor cursor = snapshot.scan(range)) {
            while (cursor.next()) {
                if (cost + ++entries > Limits.MAX_TRANSACTION_READS) {
                    throw new IllegalArgumentException("this store deletes at most " + Limits.MAX_TRANSACTION_READS
                            + " keys atomically, including those that the transaction has read, and "
                            + range.describe() + " has more; KeyValueStore.deleteRange deletes it in steps");
                }
                expanded.delete(cursor.key());
            }
        }
        return new ReadSet.Read(range, entries);
    }

    private static void deletePuts(NavigableSet<byte[]> puts, KeyRange range, WriteBatch expanded) {
        for (byte[] key = puts.ceiling(range.start()); key != null && range.contains(key); key = puts.higher(key)) {
            expanded.delete(key);
            puts.remove(key);
        }
    }
}
