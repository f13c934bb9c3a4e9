package kvstore.internal;

import java.lang.invoke.VarHandle;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;

/** Access to the log encoding of a {@link WriteBatch}, for engines and replication. */
public final class WriteBatchInternal {
    private static final VarHandle OPERATIONS = PrivateFields.find(WriteBatch.class, "operations", Operations.class);

    private WriteBatchInternal() {}

    /** Returns a live view of the batch's operations in their log encoding. */
    public static Operations operations(WriteBatch batch) {
        return (Operations) OPERATIONS.get(batch);
    }

    /** Returns whether the batch has a range deletion. */
    public static boolean hasRanges(WriteBatch batch) {
        return operations(batch).hasRanges();
    }

    /** Returns the keys that an operation writes: its key, or the range that it deletes. */
    public static KeyRange range(OperationCursor operation) {
        return switch (operation.kind()) {
            case PUT, DELETE -> KeyRange.only(operation.key());
            case DELETE_RANGE -> KeyRange.of(operation.key(), operation.valueLength() == 0 ? null : operation.value());
        };
    }

    /** Adds a value in the stored form found in another batch's {@link #operations}, including its TTL. */
    public static WriteBatch putStored(WriteBatch batch, byte[] key, byte[] stored) {
        Limits.checkKey(key);
        Limits.checkValue(stored);
        checkRoom(operations(batch), (long) key.length + stored.length);
        operations(batch).putStored(key, stored);
        return batch;
    }

    /** Rejects an operation whose key and value would take the batch over {@link Limits#MAX_BATCH_BYTES}. */
    public static void checkRoom(Operations operations, long payloadBytes) {
        long bytes = operations.byteSize() + payloadBytes + Operations.MAX_OVERHEAD_BYTES;
        if (bytes > Limits.MAX_BATCH_BYTES) {
            throw new IllegalArgumentException(
                    "a batch has at most " + Limits.MAX_BATCH_BYTES + " bytes (256 MiB): batchBytes=" + bytes);
        }
    }
}
