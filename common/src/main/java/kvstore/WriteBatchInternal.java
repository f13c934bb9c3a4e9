package kvstore;

import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;

/**
 * Access to the log encoding of a {@link WriteBatch}, for engines and replication. Applications should not use this
 * class: it may change in any release.
 */
public final class WriteBatchInternal {
    private WriteBatchInternal() {}

    /** Returns a live view of the batch's operations in their log encoding. */
    public static Operations operations(WriteBatch batch) {
        return batch.operations;
    }

    /** Returns whether the batch has a range deletion. */
    public static boolean hasRanges(WriteBatch batch) {
        return batch.operations.hasRanges();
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
        batch.checkRoom((long) key.length + stored.length);
        batch.operations.putStored(key, stored);
        return batch;
    }
}
