package kvstore.bench.peers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import kvstore.bench.process.IdleWait;
import kvstore.bench.process.Measurements;
import kvstore.bench.workload.Keys;
import kvstore.kafka.LeveledStores;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * Measures the timestamped store that the Streams DSL uses, without Kafka's layers for caching, change logging and
 * metrics. RocksDB has Kafka's default options, and {@code leveled} gets the same amount of memory.
 */
final class StateStoreLoad {
    private static final int VALUE_BYTES = 100;
    private static final int RANGE_KEYS = 50;

    private final boolean ours;
    private final Path directory;
    private final SplittableRandom random = new SplittableRandom(1);

    StateStoreLoad(boolean ours, Path directory) {
        this.ours = ours;
        this.directory = directory;
    }

    void run(int count, double seconds, Measurements into) throws IOException, InterruptedException {
        measure(Math.max(count / 4, 2 * RANGE_KEYS), seconds / 3, Measurements.empty()); // warm-up
        measure(count, seconds, into);
    }

    private void measure(int count, double seconds, Measurements into) throws IOException, InterruptedException {
        Path task = Files.createTempDirectory(directory, "task");
        KeyValueStore<Bytes, byte[]> store = open(task);
        try {
            into.add("state store puts/s", fill(store, count));
            new IdleWait(300, 5_000).await(task);
            into.add("state store gets/s", perSecond(seconds, count, key -> check(key, store.get(key(key)))));
            into.add(
                    "state store ranges of " + RANGE_KEYS + " keys/s",
                    perSecond(seconds, count - RANGE_KEYS, first -> scan(store, first)));
        } finally {
            store.close();
        }
    }

    KeyValueStore<Bytes, byte[]> open(Path task) {
        Properties properties = new Properties();
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, "benchmark");
        properties.put(LeveledStores.BLOCK_CACHE_BYTES_CONFIG, 50L << 20);
        properties.put(LeveledStores.MEMTABLE_BYTES_CONFIG, 3 * (16L << 20));
        MockProcessorContext<Void, Void> context =
                new MockProcessorContext<>(properties, new TaskId(0, 0), task.toFile());
        context.setRecordMetadata("input", 0, 0);
        KeyValueStore<Bytes, byte[]> store = ours
                ? LeveledStores.persistentTimestampedKeyValueStore("store").get()
                : Stores.persistentTimestampedKeyValueStore("store").get();
        store.init(context.getStateStoreContext(), store);
        return store;
    }

    /** Puts each key once, in random order, and commits. A value is random, except that it starts with its key's index. */
    private double fill(KeyValueStore<Bytes, byte[]> store, int count) {
        Keys keys = new Keys(count, 1);
        long start = System.nanoTime();
        for (int i = 0; i < count; i++) {
            long key = keys.permuted(i);
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            store.put(key(key), ByteBuffer.wrap(value).putLong(key).array());
        }
        store.commit(Map.of(new TopicPartition("changelog", 0), (long) count));
        return count / ((System.nanoTime() - start) / 1e9);
    }

    private static void scan(KeyValueStore<Bytes, byte[]> store, int first) {
        int next = first;
        try (KeyValueIterator<Bytes, byte[]> range = store.range(key(first), key(first + RANGE_KEYS - 1))) {
            while (range.hasNext()) {
                check(next++, range.next().value);
            }
        }
        if (next != first + RANGE_KEYS) {
            throw new IllegalStateException("a range has " + (next - first) + " of " + RANGE_KEYS + " keys");
        }
    }

    private double perSecond(double seconds, int keys, IntConsumer operation) {
        long start = System.nanoTime();
        long operations = 0;
        for (; System.nanoTime() - start < seconds * 1e9; operations++) {
            operation.accept(random.nextInt(keys));
        }
        return operations / ((System.nanoTime() - start) / 1e9);
    }

    private static void check(long key, byte[] value) {
        if (ByteBuffer.wrap(value).getLong() != key) {
            throw new IllegalStateException("the store returned the value of another key: key=" + key);
        }
    }

    private static Bytes key(long index) {
        return Bytes.wrap(Keys.inOrder(index));
    }
}
