package kvstore.view;

import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The iterator of a {@link StoreMap}'s collection views. */
final class StoreIterator<T> implements Iterator<T> {
    private final TypedStore<?, ?> store;
    private final Entries entries;
    private final TypedStore.Decoder<T> decoder;
    private Optional<Map.Entry<byte[], byte[]>> next = Optional.empty();
    private boolean exhausted;
    private byte @Nullable [] removable;

    /** The stored keys and values, in order. */
    interface Entries {
        /** Returns empty at the end, and is then not called again. */
        Optional<Map.Entry<byte[], byte[]>> next();
    }

    StoreIterator(TypedStore<?, ?> store, Entries entries, TypedStore.Decoder<T> decoder) {
        this.store = store;
        this.entries = entries;
        this.decoder = decoder;
    }

    @Override
    public boolean hasNext() {
        if (next.isEmpty() && !exhausted) {
            next = entries.next();
            exhausted = next.isEmpty();
        }
        return !exhausted;
    }

    @Override
    public T next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Map.Entry<byte[], byte[]> stored = next.orElseThrow();
        next = Optional.empty();
        removable = stored.getKey();
        return decoder.apply(stored.getKey(), stored.getValue());
    }

    @Override
    public void remove() {
        if (removable == null) {
            throw new IllegalStateException("there is no entry to remove: call next() first");
        }
        store.delete(removable);
        removable = null;
    }
}
