package kvstore.sharded;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kvstore.Entry;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import org.jspecify.annotations.Nullable;

/** Utilities for iterating over and splitting write batches. */
final class Batches {
    private Batches() {}

    /** A visitor for the operations of a batch. */
    interface Operations {
        /**
         * Visits the next operation.
         *
         * @param value the value in the form that {@link WriteBatchInternal#putStored} accepts, or {@code null} for a
         *     delete
         */
        void add(byte[] key, byte @Nullable [] value);
    }

    static void forEach(WriteBatch batch, Operations operations) {
        OperationCursor cursor = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (cursor.next()) {
            byte[] value = switch (cursor.kind()) {
                case PUT -> cursor.value();
                case DELETE -> null;
                case DELETE_RANGE -> throw cursor.kind().unsupported();
            };
            operations.add(cursor.key(), value);
        }
    }

    static List<byte[]> keys(WriteBatch batch) {
        List<byte[]> keys = new ArrayList<>(batch.size());
        forEach(batch, (key, value) -> keys.add(key));
        return keys;
    }

    /**
     * Returns an entry's value and expiry in the form that {@link #set} accepts, or {@code null} if there is no entry.
     */
    static byte @Nullable [] stored(@Nullable Entry entry) {
        return entry == null ? null : ExpiringValue.stored(entry.value(), entry.expiry());
    }

    static void set(WriteBatch batch, byte[] key, byte @Nullable [] value) {
        if (value == null) {
            batch.delete(key);
        } else {
            WriteBatchInternal.putStored(batch, key, value);
        }
    }

    /** Partitions a batch by key, preserving the order of the operations within each part. */
    static <T> Map<T, WriteBatch> divided(WriteBatch batch, Function<byte[], T> partOfKey) {
        Map<T, WriteBatch> parts = new LinkedHashMap<>();
        forEach(
                batch,
                (key, value) -> set(parts.computeIfAbsent(partOfKey.apply(key), part -> new WriteBatch()), key, value));
        return parts;
    }
}
