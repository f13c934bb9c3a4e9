package kvstore.kafka;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.processor.BatchingStateRestoreCallback;
import org.apache.kafka.streams.processor.ProcessorContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The innermost layer of a Kafka Streams key-value store, below Kafka's layers for metrics, caching and change logging.
 * It implements Kafka's lifecycle, exceptions and iterators on top of a {@link TaskStore}.
 *
 * <p><b>Versions.</b> From 4.3, Kafka passes changelog offsets to {@link #commit}. Older ones call {@link #flush},
 * then the commit callback, and write the offsets to a checkpoint file.
 *
 * <p><b>Lifecycle.</b> Kafka Streams may initialize a closed store again, when it revives a failed task.
 *
 * <p><b>Threads.</b> Thread-safe. Interactive queries run concurrently with the stream thread.
 */
class LeveledStateStore implements KeyValueStore<Bytes, byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(LeveledStateStore.class);

    private final String name;
    private final String format;
    private final Environment environment;
    private final Set<CursorIterator> iterators = ConcurrentHashMap.newKeySet();

    /** Null while the store is closed. Written only while holding this object's lock. */
    private volatile @Nullable TaskStore opened;

    /** Remains available after the store is closed. */
    private volatile Position position = Position.emptyPosition();

    private int partition;

    @FunctionalInterface
    private interface Write {
        void to(TaskStore store) throws IOException;
    }

    /** @param format names the encoding of the values, so that a directory is never read with a different one */
    LeveledStateStore(String name, String format, Environment environment) {
        this.name = name;
        this.format = format;
        this.environment = environment;
    }

    @Override
    public synchronized void init(StateStoreContext context, StateStore root) {
        TaskStore store;
        try {
            store = TaskStore.open(name, format, context, environment);
        } catch (IOException e) {
            throw failure("open", e);
        }
        partition = context.taskId().partition();
        position = store.position();
        opened = store; // before registering, which may restore a global store at once
        BatchingStateRestoreCallback restore = records -> write("restore", target -> target.restore(records));
        if (environment.kafka().usesCheckpointFile()) {
            context.register(root, restore, () -> commit(Map.of()));
        } else {
            context.register(root, restore);
        }
    }

    /** Implements a deprecated method that is abstract in Kafka 3.9, where an application's wrapper may call it. */
    public void init(ProcessorContext context, StateStore root) {
        if (!(context instanceof StateStoreContext storeContext)) {
            throw new UnsupportedOperationException("call init(StateStoreContext, StateStore) instead: store=" + name);
        }
        init(storeContext, root);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean persistent() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return opened != null;
    }

    @Override
    public synchronized byte @Nullable [] get(Bytes key) {
        try {
            return requireOpen().engine().get(DataKeys.encode(key.get()));
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value) {
        write("write to", store -> store.put(key.get(), value));
    }

    @Override
    public synchronized byte @Nullable [] putIfAbsent(Bytes key, byte @Nullable [] value) {
        byte[] previous = get(key);
        if (previous == null && value != null) {
            put(key, value);
        }
        return previous;
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        List<KeyValue<byte[], byte[]>> unwrapped = entries.stream()
                .map(entry -> KeyValue.pair(entry.key.get(), entry.value))
                .toList();
        write("write to", store -> store.putAll(unwrapped));
    }

    @Override
    public synchronized byte @Nullable [] delete(Bytes key) {
        byte[] previous = get(key);
        put(key, null);
        return previous;
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(@Nullable Bytes from, @Nullable Bytes to) {
        return range(from, to, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseRange(@Nullable Bytes from, @Nullable Bytes to) {
        return range(from, to, true);
    }

    private KeyValueIterator<Bytes, byte[]> range(@Nullable Bytes from, @Nullable Bytes to, boolean descending) {
        if (from != null && to != null && from.compareTo(to) > 0) {
            // Like every built-in store, this one logs Kafka's standard warning and returns an empty iterator.
            return Stores.inMemoryKeyValueStore(name).get().range(from, to);
        }
        return iterate(DataKeys.between(from, to), descending);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return iterate(DataKeys.ALL, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return iterate(DataKeys.ALL, true);
    }

    @Override
    public <S extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(P prefix, S serializer) {
        Objects.requireNonNull(prefix, "prefix");
        return iterate(DataKeys.startingWith(serializer.serialize(null, prefix)), false);
    }

    private synchronized KeyValueIterator<Bytes, byte[]> iterate(KeyRange range, boolean descending) {
        Reader engine = requireOpen().engine();
        try {
            Cursor cursor = descending ? engine.scanReverse(range) : engine.scan(range);
            CursorIterator iterator = new CursorIterator(name, cursor, iterators::remove);
            iterators.add(iterator);
            return iterator;
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public synchronized long approximateNumEntries() {
        try {
            return requireOpen().approximateNumEntries();
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public synchronized <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config) {
        return Queries.execute(this, partition, query, bound, config);
    }

    @Override
    public Position getPosition() {
        return position;
    }

    @Override
    @SuppressWarnings("deprecation") // Kafka requires new stores to return true until it removes the method
    public boolean managesOffsets() {
        return true;
    }

    /** Does nothing if the store is closed, because Kafka Streams also commits tasks that failed to initialize. */
    @Override
    public synchronized void commit(Map<TopicPartition, @Nullable Long> changelogOffsets) {
        if (isOpen()) {
            write("commit", store -> store.commit(changelogOffsets));
        }
    }

    @Override
    public synchronized @Nullable Long committedOffset(TopicPartition changelog) {
        try {
            return requireOpen().committedOffset(changelog);
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    /** Blocks until all writes are durable. This is not a commit: a processor may call it within a transaction. */
    @Override
    @SuppressWarnings("deprecation")
    public synchronized void flush() {
        if (isOpen()) { // as in commit
            write("flush", store -> store.engine().flush());
        }
    }

    @Override
    public synchronized void close() {
        TaskStore store = opened;
        if (store == null) {
            return;
        }
        opened = null;
        try (store) {
            if (!iterators.isEmpty()) {
                LOG.warn("closing iterators that are still open: store={}, iterators={}", name, iterators.size());
                iterators.forEach(CursorIterator::close);
            }
        } catch (IOException e) {
            throw failure("close", e);
        }
    }

    private synchronized void write(String action, Write write) {
        try {
            write.to(requireOpen());
        } catch (IOException e) {
            throw failure(action, e);
        }
    }

    private TaskStore requireOpen() {
        TaskStore store = opened;
        if (store == null) {
            throw new InvalidStateStoreException("the state store is closed, and may have migrated: store=" + name);
        }
        return store;
    }

    private ProcessorStateException failure(String action, IOException cause) {
        return new ProcessorStateException(
                "cannot " + action + " the state store " + name + ": " + cause.getMessage(), cause);
    }
}
