package kvstore.view;

import java.util.AbstractCollection;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The collection views of a {@link StoreMap}. */
final class MapViews {
    private MapViews() {}

    /** The default spliterator reports a fixed size, so a stream would fail if the map changed concurrently. */
    private static <T> Spliterator<T> concurrentSpliterator(Iterator<T> iterator) {
        return Spliterators.spliteratorUnknownSize(
                iterator, Spliterator.CONCURRENT | Spliterator.ORDERED | Spliterator.NONNULL);
    }

    static final class Entries<K, V> extends AbstractSet<Map.Entry<K, V>> {
        private final StoreMap<K, V> map;

        Entries(StoreMap<K, V> map) {
            this.map = map;
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return map.entryIterator();
        }

        @Override
        public Spliterator<Map.Entry<K, V>> spliterator() {
            return concurrentSpliterator(iterator());
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object other) {
            return other instanceof Map.Entry<?, ?> entry
                    && entry.getValue() != null
                    && map.matches(entry.getValue(), map.get(entry.getKey()));
        }

        @Override
        public boolean remove(@Nullable Object other) {
            return other instanceof Map.Entry<?, ?> entry && map.remove(entry.getKey(), entry.getValue());
        }

        @Override
        public boolean removeIf(Predicate<? super Map.Entry<K, V>> filter) {
            return map.removeIf(Objects.requireNonNull(filter, "filter"));
        }

        @Override
        public void clear() {
            map.clear();
        }
    }

    static final class Values<V> extends AbstractCollection<V> {
        private final StoreMap<?, V> map;

        Values(StoreMap<?, V> map) {
            this.map = map;
        }

        @Override
        public Iterator<V> iterator() {
            return map.valueIterator();
        }

        @Override
        public Spliterator<V> spliterator() {
            return concurrentSpliterator(iterator());
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object other) {
            return stream().anyMatch(value -> map.matches(other, value));
        }

        @Override
        public boolean remove(@Nullable Object other) {
            for (Map.Entry<?, V> entry : map.entrySet()) {
                if (map.matches(other, entry.getValue()) && map.remove(entry.getKey(), other)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean removeIf(Predicate<? super V> filter) {
            Objects.requireNonNull(filter, "filter");
            return map.entrySet().removeIf(entry -> filter.test(entry.getValue()));
        }

        @Override
        public void clear() {
            map.clear();
        }
    }

    static final class Keys<K> extends AbstractSet<K> implements NavigableSet<K> {
        private final StoreMap<K, ?> map;

        Keys(StoreMap<K, ?> map) {
            this.map = map;
        }

        @Override
        public Iterator<K> iterator() {
            return map.keyIterator();
        }

        @Override
        public Iterator<K> descendingIterator() {
            return descendingSet().iterator();
        }

        @Override
        public Spliterator<K> spliterator() {
            return concurrentSpliterator(iterator());
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object key) {
            return map.containsKey(key);
        }

        @Override
        public boolean remove(@Nullable Object key) {
            return map.removeKey(key);
        }

        @Override
        public void clear() {
            map.clear();
        }

        @Override
        public Comparator<K> comparator() {
            return map.comparator();
        }

        @Override
        public K first() {
            return map.firstKey();
        }

        @Override
        public K last() {
            return map.lastKey();
        }

        @Override
        public @Nullable K lower(K key) {
            return map.lowerKey(key);
        }

        @Override
        public @Nullable K floor(K key) {
            return map.floorKey(key);
        }

        @Override
        public @Nullable K ceiling(K key) {
            return map.ceilingKey(key);
        }

        @Override
        public @Nullable K higher(K key) {
            return map.higherKey(key);
        }

        @Override
        public @Nullable K pollFirst() {
            return map.pollFirstKey();
        }

        @Override
        public @Nullable K pollLast() {
            return map.descendingMap().pollFirstKey();
        }

        @Override
        public NavigableSet<K> descendingSet() {
            return map.descendingKeySet();
        }

        @Override
        public NavigableSet<K> subSet(K fromKey, boolean fromInclusive, K toKey, boolean toInclusive) {
            return map.subMap(fromKey, fromInclusive, toKey, toInclusive).keySet();
        }

        @Override
        public NavigableSet<K> subSet(K fromKey, K toKey) {
            return map.subMap(fromKey, toKey).keySet();
        }

        @Override
        public NavigableSet<K> headSet(K toKey, boolean inclusive) {
            return map.headMap(toKey, inclusive).keySet();
        }

        @Override
        public NavigableSet<K> headSet(K toKey) {
            return map.headMap(toKey).keySet();
        }

        @Override
        public NavigableSet<K> tailSet(K fromKey, boolean inclusive) {
            return map.tailMap(fromKey, inclusive).keySet();
        }

        @Override
        public NavigableSet<K> tailSet(K fromKey) {
            return map.tailMap(fromKey).keySet();
        }
    }
}
