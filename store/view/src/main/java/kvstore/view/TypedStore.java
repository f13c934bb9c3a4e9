package kvstore.view;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Reader;
import kvstore.StoreTransaction;
import org.jspecify.annotations.Nullable;

/**
 * The store operations and codecs that a {@link StoreMap} shares with its submaps. All arrays and ranges are in stored
 * form, including the key space's prefix. An {@link IOException} is rethrown as {@link UncheckedIOException}.
 */
final class TypedStore<K, V> {
    /** A store, a transaction, or a read-only view such as a snapshot. */
    private final Reader source;

    private final KeySpace space;
    private final Codec<K> keys;
    private final Codec<V> values;
    private final Duration timeout;

    /** An operation that returns a result. */
    @FunctionalInterface
    interface Io<S, T> {
        T apply(S source) throws IOException;
    }

    /** Decodes the parts of a stored key and value that the caller needs. */
    @FunctionalInterface
    interface Decoder<T> extends BiFunction<byte[], byte[], T> {
        /** Returns the value to pass to {@link #apply}. */
        default byte[] valueOf(Cursor cursor) throws IOException {
            return cursor.value();
        }
    }

    /** A decoder that ignores the value, which is therefore not copied. */
    record KeyDecoder<T>(Function<byte[], T> decode) implements Decoder<T> {
        private static final byte[] NO_VALUE = {};

        @Override
        public T apply(byte[] key, byte[] unusedValue) {
            return decode.apply(key);
        }

        @Override
        public byte[] valueOf(Cursor cursor) {
            return NO_VALUE;
        }
    }

    TypedStore(Reader source, KeySpace space, Codec<K> keys, Codec<V> values, Duration timeout) {
        this.source = Objects.requireNonNull(source, "source");
        this.space = Objects.requireNonNull(space, "space");
        this.keys = Objects.requireNonNull(keys, "keys");
        this.values = Objects.requireNonNull(values, "values");
        this.timeout = timeout;
    }

    TypedStore<K, V> withTimeout(Duration other) {
        return new TypedStore<>(source, space, keys, values, other);
    }

    TypedStore<K, V> in(Reader other) {
        return new TypedStore<>(space.checkNotPrefixed(other), space, keys, values, timeout);
    }

    /** @throws ClassCastException if the codec does not accept the key's type */
    @SuppressWarnings("unchecked")
    byte[] encodeKey(@Nullable Object key) {
        return space.toStored(keys.encode((K) Objects.requireNonNull(key, "key")));
    }

    byte[] encodeValue(V value) {
        return values.encode(Objects.requireNonNull(value, "value"));
    }

    /**
     * Returns whether the caller's object is equal to a decoded value, or has its class and encoding. Every read decodes
     * a new object, so a class without {@code equals} would otherwise never match.
     */
    @SuppressWarnings("unchecked")
    boolean matches(@Nullable Object expected, @Nullable V found) {
        if (expected == null || found == null) {
            return false;
        }
        if (Objects.deepEquals(expected, found)) {
            return true;
        }
        try {
            return expected.getClass() == found.getClass()
                    && Arrays.equals(encodeValue((V) expected), encodeValue(found));
        } catch (IllegalArgumentException | ClassCastException e) {
            return false; // an object that the codec rejects cannot be in the store
        }
    }

    int compare(K one, K other) {
        return Arrays.compareUnsigned(encodeKey(one), encodeKey(other));
    }

    Decoder<K> keyDecoder() {
        return new KeyDecoder<>(this::decodeKey);
    }

    K decodeKey(byte[] key) {
        return decode(keys, space.fromStored(key), "", key, "");
    }

    V decodeValue(byte[] key, byte[] value) {
        return decode(values, value, "the value of ", key, "; keySet().remove deletes the entry without decoding it");
    }

    Map.Entry<K, V> decodeEntry(byte[] key, byte[] value) {
        return Map.entry(decodeKey(key), decodeValue(key, value));
    }

    private static <T> T decode(Codec<T> codec, byte[] bytes, String part, byte[] key, String remedy) {
        try {
            return Objects.requireNonNull(codec.decode(bytes), "the codec returned null");
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "cannot decode " + part + KeyRange.only(key).describe() + ": " + e.getMessage()
                            + "; use the codec that wrote it, and keep other data in another key space" + remedy,
                    e);
        }
    }

    Optional<V> get(byte[] key) {
        return call(reader -> read(reader, key));
    }

    /** Reads the keys that the filter accepts with one multi-get. */
    SequencedMap<K, V> getAll(Collection<? extends K> wanted, Predicate<byte[]> filter) {
        List<K> accepted = new ArrayList<>(wanted.size());
        List<byte[]> stored = new ArrayList<>(wanted.size());
        for (K key : wanted) {
            byte[] encoded = encodeKey(key);
            if (filter.test(encoded)) {
                accepted.add(key);
                stored.add(encoded);
            }
        }
        List<byte @Nullable []> found = call(reader -> reader.getAll(stored));
        SequencedMap<K, V> entries = LinkedHashMap.newLinkedHashMap(stored.size());
        for (int i = 0; i < stored.size(); i++) {
            byte[] value = found.get(i);
            if (value != null) {
                entries.put(accepted.get(i), decodeValue(stored.get(i), value));
            }
        }
        return entries;
    }

    Optional<Duration> timeToLive(byte[] key) {
        return call(reader -> Optional.ofNullable(reader.find(key)).flatMap(Entry::timeToLive));
    }

    boolean contains(byte[] key) {
        return call(reader -> reader.get(key) != null);
    }

    /** Returns the first entry of a range in the given direction. */
    <T> Optional<T> first(KeyRange range, boolean descending, Decoder<T> decoder) {
        if (range.isEmpty()) {
            return Optional.empty();
        }
        return scan(
                range,
                descending,
                cursor -> cursor.next()
                        ? Optional.of(decoder.apply(cursor.key(), decoder.valueOf(cursor)))
                        : Optional.empty());
    }

    /** In a transaction, which closes its cursors when it ends, the iterator can keep one and inherit its rules. */
    <T> Iterator<T> iterator(KeyRange range, boolean descending, Decoder<T> decoder) {
        StoreIterator.Entries entries = source instanceof StoreTransaction
                ? new CursorEntries(call(reader -> open(reader, range, descending)), decoder)
                : new PagedEntries(this, range, descending, decoder);
        return new StoreIterator<>(this, entries, decoder);
    }

    /** Returns the entries of an open cursor without reading ahead, and closes it after the last. */
    private final class CursorEntries implements StoreIterator.Entries {
        private final Cursor cursor;
        private final Decoder<?> decoder;

        CursorEntries(Cursor cursor, Decoder<?> decoder) {
            this.cursor = cursor;
            this.decoder = decoder;
        }

        @Override
        public Optional<Map.Entry<byte[], byte[]>> next() {
            return call(_ -> {
                if (cursor.next()) {
                    return Optional.of(Map.entry(cursor.key(), decoder.valueOf(cursor)));
                }
                cursor.close();
                return Optional.empty();
            });
        }
    }

    /** Passes a cursor to the action, and closes it. */
    <T> T scan(KeyRange range, boolean descending, Io<Cursor, T> action) {
        return call(reader -> {
            try (Cursor cursor = open(reader, range, descending)) {
                return action.apply(cursor);
            }
        });
    }

    /** Atomically removes and returns the first entry of a range in the given direction. */
    <T> Optional<T> poll(KeyRange range, boolean descending, Decoder<T> decoder) {
        if (range.isEmpty()) {
            return Optional.empty();
        }
        return transact(transaction -> {
            try (Cursor cursor = open(transaction, range, descending)) {
                if (!cursor.next()) {
                    return Optional.empty();
                }
                // Decode first: the caller's own transaction may commit after a codec has thrown.
                T first = decoder.apply(cursor.key(), decoder.valueOf(cursor));
                transaction.delete(cursor.key());
                return Optional.of(first);
            }
        });
    }

    /**
     * Atomically writes a value if the current one satisfies the condition. Returns the value before the call.
     *
     * @param value {@code null} to delete the key
     */
    Optional<V> exchangeIf(byte[] key, Predicate<Optional<V>> condition, byte @Nullable [] value) {
        return transact(transaction -> {
            Optional<V> before = read(transaction, key);
            if (condition.test(before)) {
                write(transaction, key, value);
            }
            return before;
        });
    }

    /** Like {@link #exchangeIf(byte[], Predicate, byte[])}, with a TTL. */
    Optional<V> exchangeIf(byte[] key, Predicate<Optional<V>> condition, byte[] value, Duration timeToLive) {
        Limits.timeToLiveMillis(timeToLive); // rejects an invalid one even if nothing is written
        return transact(transaction -> {
            Optional<V> before = read(transaction, key);
            if (condition.test(before)) {
                transaction.put(key, value, timeToLive);
            }
            return before;
        });
    }

    /**
     * Atomically applies a function to the value if it satisfies the condition, and keeps the TTL. Returns the value
     * after the call.
     */
    Optional<V> computeIf(byte[] key, Predicate<Optional<V>> condition, Function<Optional<V>, Optional<V>> function) {
        return transact(transaction -> {
            Optional<V> before = read(transaction, key);
            if (!condition.test(before)) {
                return before;
            }
            Optional<V> after = function.apply(before);
            if (before.isPresent() && after.isPresent()) {
                transaction.putKeepingTtl(key, encodeValue(after.get()));
            } else if (before.isPresent() || after.isPresent()) {
                write(transaction, key, after.map(this::encodeValue).orElse(null));
            }
            return after;
        });
    }

    /** Atomically deletes a key if its stored value satisfies the condition. Returns whether the key was deleted. */
    boolean deleteIf(byte[] key, Predicate<byte[]> condition) {
        return transact(transaction -> {
            byte[] value = transaction.get(key);
            boolean deletes = value != null && condition.test(value);
            if (deletes) {
                transaction.delete(key);
            }
            return deletes;
        });
    }

    void put(byte[] key, byte[] value) {
        write(writer -> writer.put(key, value));
    }

    void put(byte[] key, byte[] value, Duration timeToLive) {
        write(writer -> writer.put(key, value, timeToLive));
    }

    void delete(byte[] key) {
        write(writer -> writer.delete(key));
    }

    void deleteRange(KeyRange range) {
        write(writer -> writer.deleteRange(range));
    }

    private interface Write {
        void to(KeySpace.View writer) throws IOException;
    }

    private void write(Write write) {
        try {
            write.to(
                    switch (source) {
                        case KeyValueStore store -> KeySpace.WHOLE_STORE.in(store);
                        case StoreTransaction transaction -> KeySpace.WHOLE_STORE.in(transaction);
                        default -> throw readOnly();
                    });
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    private Optional<V> read(Reader reader, byte[] key) throws IOException {
        return Optional.ofNullable(reader.get(key)).map(value -> decodeValue(key, value));
    }

    private static void write(StoreTransaction transaction, byte[] key, byte @Nullable [] value) throws IOException {
        if (value == null) {
            transaction.delete(key);
        } else {
            transaction.put(key, value);
        }
    }

    private static Cursor open(Reader reader, KeyRange range, boolean descending) throws IOException {
        return descending ? reader.scanReverse(range) : reader.scan(range);
    }

    private <T> T transact(StoreTransaction.Body<T> body) {
        return call(reader -> switch (reader) {
            case KeyValueStore store -> store.transact(timeout, body);
            case StoreTransaction transaction -> body.run(transaction);
            default -> throw readOnly();
        });
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("this map is a read-only view; write in a transaction or the store");
    }

    private <T> T call(Io<Reader, T> operation) {
        try {
            return operation.apply(source);
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    private static UncheckedIOException unchecked(IOException e) {
        return new UncheckedIOException(e.getMessage(), e);
    }
}
