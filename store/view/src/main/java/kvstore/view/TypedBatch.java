package kvstore.view;

import java.time.Duration;
import java.util.Objects;
import kvstore.WriteBatch;

/**
 * Adds writes of one {@link StoreMap} to a {@link WriteBatch}, which can hold those of several maps. Nothing is written
 * until the batch is passed to {@link kvstore.KeyValueStore#write}. Not thread-safe.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public final class TypedBatch<K, V> {
    private final TypedStore<K, V> codecs;
    private final Bounds bounds;
    private final WriteBatch batch;

    TypedBatch(TypedStore<K, V> codecs, Bounds bounds, WriteBatch batch) {
        this.codecs = codecs;
        this.bounds = bounds;
        this.batch = Objects.requireNonNull(batch, "batch");
    }

    /** See {@link StoreMap#set(Object, Object)}. */
    public TypedBatch<K, V> set(K key, V value) {
        batch.put(stored(key), codecs.encodeValue(value));
        return this;
    }

    /** See {@link StoreMap#set(Object, Object, Duration)}. */
    public TypedBatch<K, V> set(K key, V value, Duration timeToLive) {
        batch.put(stored(key), codecs.encodeValue(value), timeToLive);
        return this;
    }

    /** See {@link StoreMap#delete}. */
    public TypedBatch<K, V> delete(K key) {
        batch.delete(stored(key));
        return this;
    }

    private byte[] stored(K key) {
        return bounds.check(codecs.encodeKey(key), true);
    }
}
