package kvstore.view;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Predicate;
import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/** An entry of a {@link StoreMap}'s entry set. Its {@code setValue} method writes to the store. */
final class WriteThroughEntry<K, V> extends AbstractMap.SimpleEntry<K, V> {
    private final TypedStore<K, V> store;
    private final byte[] storedKey;

    /** The value that {@link #removeIf} expects in the store. */
    private byte @Nullable [] storedValue;

    WriteThroughEntry(TypedStore<K, V> store, byte[] key, byte[] value) {
        super(store.decodeKey(key), store.decodeValue(key, value));
        this.store = store;
        this.storedKey = key;
    }

    /** Keeps an entry whose stored value changes after the filter has accepted it. */
    static <K, V> boolean removeIf(
            TypedStore<K, V> store, KeyRange range, boolean descending, Predicate<? super Map.Entry<K, V>> filter) {
        Iterator<WriteThroughEntry<K, V>> entries = store.iterator(range, descending, (key, value) -> {
            var entry = new WriteThroughEntry<>(store, key, value.clone()); // a codec may retain the array
            entry.storedValue = value;
            return entry;
        });
        boolean removed = false;
        while (entries.hasNext()) {
            WriteThroughEntry<K, V> entry = entries.next();
            removed |= filter.test(entry)
                    && store.deleteIf(entry.storedKey, value -> Arrays.equals(value, entry.storedValue));
        }
        return removed;
    }

    @Override
    public V setValue(V value) {
        byte[] encoded = store.encodeValue(value);
        store.put(storedKey, encoded);
        storedValue = encoded;
        return super.setValue(value);
    }
}
