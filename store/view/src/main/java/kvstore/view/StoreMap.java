package kvstore.view;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.internal.Transactions;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ConcurrentNavigableMap} view of a store or {@link KeySpace}. The map caches nothing, so all maps and clients
 * that share the store see the same data.
 *
 * <pre>{@code
 * Map<String, Long> visits = StoreMap.of(store, KeySpace.named("visits"), Codec.strings(), Codec.longs());
 * visits.merge("/index.html", 1L, Long::sum);
 * }</pre>
 *
 * <p><b>Keys and values</b> must not be {@code null}. Keys are identified and ordered by their {@linkplain Codec
 * encodings}, and {@link #comparator} has the same order. Two values match if they are {@linkplain Objects#deepEquals
 * equal}, or have the same class and encoding. The {@code equals} and {@code hashCode} methods of the map and its
 * entries use those of the values, as in any map. Only {@code merge}, {@code compute…} and {@code replaceAll} keep
 * the TTL of a key that they write.
 *
 * <p><b>Atomicity.</b> Each method that reads and writes an entry, such as {@code put}, {@code merge} or {@code
 * pollFirstEntry}, is one {@linkplain KeyValueStore#transact transaction}. After a conflict, a function is called
 * again, so it must have no side effects and must not write to the map. Bulk operations are not atomic, except that
 * {@link #clear} has the guarantees of {@link KeyValueStore#deleteRange}. On sharded servers, polling requires a key
 * space with a hash tag.
 *
 * <p>Inside {@code transact}, use the view that {@link #in} returns. The map itself writes immediately, on every attempt.
 *
 * <p><b>Iterators</b> are weakly consistent: they return each key at most once and in order, and may or may not reflect
 * concurrent writes. In a transaction, they see only the writes made before their creation, like its cursors. They need
 * not be closed. {@link #size} scans the whole map.
 *
 * <p><b>Errors.</b> A failure of the store throws {@link UncheckedIOException}. Stored bytes that a codec rejects cause
 * an {@link IllegalStateException} that names the key.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public final class StoreMap<K, V> extends AbstractMap<K, V> implements ConcurrentNavigableMap<K, V> {
    private final TypedStore<K, V> store;
    private final Bounds bounds;
    private final boolean descending;

    private StoreMap(TypedStore<K, V> store, Bounds bounds, boolean descending) {
        this.store = store;
        this.bounds = bounds;
        this.descending = descending;
    }

    /** Returns a map of all keys in a store. A key whose encoding is empty cannot be inserted. */
    public static <K, V> StoreMap<K, V> of(KeyValueStore store, Codec<K> keys, Codec<V> values) {
        return of(store, KeySpace.WHOLE_STORE, keys, values);
    }

    /** Returns a map of the keys in one key space. */
    public static <K, V> StoreMap<K, V> of(KeyValueStore store, KeySpace space, Codec<K> keys, Codec<V> values) {
        return new StoreMap<>(
                new TypedStore<>(store, space, keys, values, StoreTransaction.DEFAULT_TIMEOUT),
                new Bounds(space.range(), space.range()),
                false);
    }

    /**
     * Returns a view of the same entries with another timeout for each transaction, including its retries. Submaps and
     * collection views inherit it. The default is {@link StoreTransaction#DEFAULT_TIMEOUT}.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public StoreMap<K, V> withTimeout(Duration timeout) {
        Transactions.checkTimeout(timeout);
        return new StoreMap<>(store.withTimeout(timeout), bounds, descending);
    }

    /**
     * Returns a view of the same keys in a transaction, or a read-only view of them in a snapshot or another reader. The
     * view has the lifetime and thread rules of that source. Its calls are part of the transaction, even bulk operations.
     *
     * @throws IllegalArgumentException if this map and the source both add the prefix of a key space
     */
    public StoreMap<K, V> in(Reader source) {
        return new StoreMap<>(store.in(source), bounds, descending);
    }

    /** Returns a view that adds writes to the batch. */
    public TypedBatch<K, V> in(WriteBatch batch) {
        return new TypedBatch<>(store, bounds, batch);
    }

    /** Returns a copy of the entries that exist for the keys, in the keys' order. See {@link Reader#getAll}. */
    public SequencedMap<K, V> getAll(Collection<? extends K> keys) {
        return store.getAll(keys, bounds::mayContain);
    }

    /** Returns the remaining TTL of a key, or empty if the key is absent or does not expire. */
    public Optional<Duration> timeToLive(K key) {
        return lookupKey(key).flatMap(store::timeToLive);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return lookupKey(key).flatMap(store::get).orElse(null);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return lookupKey(key).filter(store::contains).isPresent();
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return values().contains(value);
    }

    @Override
    public boolean isEmpty() {
        return store.first(bounds.keys(), false, new TypedStore.KeyDecoder<>(key -> key))
                .isEmpty();
    }

    /** Counts the entries with a scan, which takes linear time. */
    @Override
    public int size() {
        if (bounds.keys().isEmpty()) {
            return 0;
        }
        return store.scan(bounds.keys(), false, cursor -> {
            int count = 0;
            while (count < Integer.MAX_VALUE && cursor.next()) {
                count++;
            }
            return count;
        });
    }

    @Override
    public @Nullable V put(K key, V value) {
        return store.exchangeIf(writeKey(key), before -> true, store.encodeValue(value))
                .orElse(null);
    }

    /** Like {@link #put(Object, Object)}, with a time to live (TTL) of at least a millisecond. */
    public @Nullable V put(K key, V value, Duration timeToLive) {
        return store.exchangeIf(writeKey(key), before -> true, store.encodeValue(value), timeToLive)
                .orElse(null);
    }

    /** Like {@link #put(Object, Object)}, but does not read the key, so it needs no transaction and cannot conflict. */
    public void set(K key, V value) {
        store.put(writeKey(key), store.encodeValue(value));
    }

    /** Like {@link #set(Object, Object)}, with a TTL of at least a millisecond. */
    public void set(K key, V value, Duration timeToLive) {
        store.put(writeKey(key), store.encodeValue(value), timeToLive);
    }

    /** Like {@link #remove(Object)}, but does not read the key. */
    public void delete(K key) {
        lookupKey(key).ifPresent(store::delete);
    }

    /** {@linkplain #set Sets} the entries one at a time. A {@linkplain #in(WriteBatch) batch} loads data faster. */
    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        entries.forEach(this::set);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        return store.exchangeIf(writeKey(key), Optional::isEmpty, store.encodeValue(value))
                .orElse(null);
    }

    /** Like {@link #putIfAbsent(Object, Object)}, with a TTL for a new entry. An existing entry keeps its own. */
    public @Nullable V putIfAbsent(K key, V value, Duration timeToLive) {
        return store.exchangeIf(writeKey(key), Optional::isEmpty, store.encodeValue(value), timeToLive)
                .orElse(null);
    }

    @Override
    public @Nullable V replace(K key, V value) {
        return store.exchangeIf(writeKey(key), Optional::isPresent, store.encodeValue(value))
                .orElse(null);
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        return compareAndSet(writeKey(key), Objects.requireNonNull(oldValue, "oldValue"), store.encodeValue(newValue));
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        return lookupKey(key)
                .flatMap(stored -> store.exchangeIf(stored, Optional::isPresent, null))
                .orElse(null);
    }

    @Override
    public boolean remove(@Nullable Object key, @Nullable Object value) {
        Optional<byte[]> stored = lookupKey(key);
        return stored.isPresent() && value != null && compareAndSet(stored.get(), value, null);
    }

    /** Removes a key without decoding its value. */
    boolean removeKey(@Nullable Object key) {
        Optional<byte[]> stored = lookupKey(key);
        return stored.isPresent() && store.deleteIf(stored.get(), value -> true);
    }

    private boolean compareAndSet(byte[] key, Object expected, byte @Nullable [] value) {
        Optional<V> before = store.exchangeIf(key, found -> matches(expected, found.orElse(null)), value);
        return matches(expected, before.orElse(null));
    }

    boolean matches(@Nullable Object expected, @Nullable V found) {
        return store.matches(expected, found);
    }

    boolean removeIf(Predicate<? super Map.Entry<K, V>> filter) {
        return WriteThroughEntry.removeIf(store, bounds.keys(), descending, filter);
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return store.computeIf(writeKey(key), Optional::isEmpty, absent -> Optional.ofNullable(function.apply(key)))
                .orElse(null);
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return lookupKey(key)
                .flatMap(stored -> store.computeIf(
                        stored, Optional::isPresent, before -> before.map(value -> function.apply(key, value))))
                .orElse(null);
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return store.computeIf(
                        writeKey(key),
                        before -> true,
                        before -> Optional.ofNullable(function.apply(key, before.orElse(null))))
                .orElse(null);
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(function, "function");
        return compute(key, (same, before) -> before == null ? value : function.apply(before, value));
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        for (K key : keySet()) {
            computeIfPresent(key, (same, value) -> Objects.requireNonNull(function.apply(key, value), "value"));
        }
    }

    @Override
    public void clear() {
        if (!bounds.keys().isEmpty()) {
            store.deleteRange(bounds.keys());
        }
    }

    /** Returns the stored form of a key, or empty if the map cannot contain it. */
    private Optional<byte[]> lookupKey(@Nullable Object key) {
        return Optional.of(store.encodeKey(key)).filter(bounds::mayContain);
    }

    /** Returns the stored form of a key, which must be within the map's bounds. */
    private byte[] writeKey(K key) {
        return bounds.check(store.encodeKey(key), true);
    }

    /** Returns the order of the keys' encodings, reversed in a descending map. Never returns {@code null}. */
    @Override
    public Comparator<K> comparator() {
        Comparator<K> ascending = store::compare;
        return descending ? ascending.reversed() : ascending;
    }

    @Override
    public K firstKey() {
        return keyAtEnd(descending);
    }

    @Override
    public K lastKey() {
        return keyAtEnd(!descending);
    }

    private K keyAtEnd(boolean highest) {
        return store.first(bounds.keys(), highest, store.keyDecoder())
                .orElseThrow(() -> new NoSuchElementException("the map is empty"));
    }

    @Override
    public Map.@Nullable Entry<K, V> firstEntry() {
        return store.first(bounds.keys(), descending, store::decodeEntry).orElse(null);
    }

    @Override
    public Map.@Nullable Entry<K, V> lastEntry() {
        return descendingMap().firstEntry();
    }

    @Override
    public Map.@Nullable Entry<K, V> pollFirstEntry() {
        return store.poll(bounds.keys(), descending, store::decodeEntry).orElse(null);
    }

    @Override
    public Map.@Nullable Entry<K, V> pollLastEntry() {
        return descendingMap().pollFirstEntry();
    }

    @Nullable
    K pollFirstKey() {
        return store.poll(bounds.keys(), descending, store.keyDecoder()).orElse(null);
    }

    @Override
    public Map.@Nullable Entry<K, V> lowerEntry(K key) {
        return nearest(key, false, !descending, store::decodeEntry);
    }

    @Override
    public @Nullable K lowerKey(K key) {
        return nearest(key, false, !descending, store.keyDecoder());
    }

    @Override
    public Map.@Nullable Entry<K, V> floorEntry(K key) {
        return nearest(key, true, !descending, store::decodeEntry);
    }

    @Override
    public @Nullable K floorKey(K key) {
        return nearest(key, true, !descending, store.keyDecoder());
    }

    @Override
    public Map.@Nullable Entry<K, V> ceilingEntry(K key) {
        return nearest(key, true, descending, store::decodeEntry);
    }

    @Override
    public @Nullable K ceilingKey(K key) {
        return nearest(key, true, descending, store.keyDecoder());
    }

    @Override
    public Map.@Nullable Entry<K, V> higherEntry(K key) {
        return nearest(key, false, descending, store::decodeEntry);
    }

    @Override
    public @Nullable K higherKey(K key) {
        return nearest(key, false, descending, store.keyDecoder());
    }

    /** @param reverse whether to search towards smaller stored keys */
    private <T> @Nullable T nearest(K key, boolean inclusive, boolean reverse, TypedStore.Decoder<T> decoder) {
        KeyRange candidates = bounds.keys().intersection(Bounds.after(store.encodeKey(key), inclusive, reverse));
        return store.first(candidates, reverse, decoder).orElse(null);
    }

    @Override
    public StoreMap<K, V> subMap(K fromKey, boolean fromInclusive, K toKey, boolean toInclusive) {
        if (comparator().compare(fromKey, toKey) > 0) {
            throw new IllegalArgumentException(
                    "a submap must not end before it starts: fromKey=" + fromKey + ", toKey=" + toKey);
        }
        byte[] from = bounds.check(store.encodeKey(fromKey), fromInclusive);
        byte[] to = bounds.check(store.encodeKey(toKey), toInclusive);
        return within(bounds.narrow(from, fromInclusive, descending).narrow(to, toInclusive, !descending));
    }

    @Override
    public StoreMap<K, V> subMap(K fromKey, K toKey) {
        return subMap(fromKey, true, toKey, false);
    }

    @Override
    public StoreMap<K, V> headMap(K toKey, boolean inclusive) {
        return within(bounds.narrow(bounds.check(store.encodeKey(toKey), inclusive), inclusive, !descending));
    }

    @Override
    public StoreMap<K, V> headMap(K toKey) {
        return headMap(toKey, false);
    }

    @Override
    public StoreMap<K, V> tailMap(K fromKey, boolean inclusive) {
        return within(bounds.narrow(bounds.check(store.encodeKey(fromKey), inclusive), inclusive, descending));
    }

    @Override
    public StoreMap<K, V> tailMap(K fromKey) {
        return tailMap(fromKey, true);
    }

    /** Returns the submap of the keys whose encodings start with that of the prefix, such as a string or a tuple. */
    public StoreMap<K, V> prefixMap(K prefix) {
        return within(bounds.withPrefix(store.encodeKey(prefix)));
    }

    /** Like {@link #headMap(Object, boolean)}, but includes or excludes all keys that start with the prefix. */
    public StoreMap<K, V> toPrefix(K prefix, boolean inclusive) {
        return within(bounds.fromPrefix(store.encodeKey(prefix), inclusive, !descending));
    }

    /** Like {@link #tailMap(Object, boolean)}, but includes or excludes all keys that start with the prefix. */
    public StoreMap<K, V> fromPrefix(K prefix, boolean inclusive) {
        return within(bounds.fromPrefix(store.encodeKey(prefix), inclusive, descending));
    }

    private StoreMap<K, V> within(Bounds narrower) {
        return new StoreMap<>(store, narrower, descending);
    }

    @Override
    public StoreMap<K, V> descendingMap() {
        return new StoreMap<>(store, bounds, !descending);
    }

    @Override
    public NavigableSet<K> keySet() {
        return new MapViews.Keys<>(this);
    }

    @Override
    public NavigableSet<K> navigableKeySet() {
        return keySet();
    }

    @Override
    public NavigableSet<K> descendingKeySet() {
        return descendingMap().keySet();
    }

    @Override
    public Collection<V> values() {
        return new MapViews.Values<>(this);
    }

    /** Returns the entries. Their {@code setValue} method writes to the store. */
    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new MapViews.Entries<>(this);
    }

    Iterator<K> keyIterator() {
        return store.iterator(bounds.keys(), descending, store.keyDecoder());
    }

    Iterator<V> valueIterator() {
        return store.iterator(bounds.keys(), descending, store::decodeValue);
    }

    Iterator<Map.Entry<K, V>> entryIterator() {
        return store.iterator(bounds.keys(), descending, (key, value) -> new WriteThroughEntry<>(store, key, value));
    }
}
