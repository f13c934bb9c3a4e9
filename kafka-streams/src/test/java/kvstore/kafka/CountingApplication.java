package kvstore.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.query.RangeQuery;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;

/**
 * A Streams application that runs on every supported Kafka version. It has a count with a changelog, a count without
 * one, and a global table, each with its own input topic. The arguments are properties. It prints one response for each
 * command on standard input.
 */
public final class CountingApplication implements StateRestoreListener {
    static final String LOGGED = "logged";
    static final String UNLOGGED = "unlogged";
    static final String GLOBAL = "global";

    /** With this property, the stores come from {@link LeveledStores}, and the command "stall" can flush them. */
    static final String EXPLICIT_SUPPLIERS = "test.explicit.suppliers";

    private final List<StateStore> innermostStores = new CopyOnWriteArrayList<>();
    private final AtomicLong restored = new AtomicLong();
    private final Properties properties;
    private final KafkaStreams streams;
    private volatile boolean stallAtNextRecord;
    private volatile boolean stalled;

    private CountingApplication(Properties properties) {
        this.properties = properties;
        properties.put("default.key.serde", Serdes.StringSerde.class);
        properties.put("default.value.serde", Serdes.LongSerde.class);
        if (!properties.containsKey(EXPLICIT_SUPPLIERS)) {
            properties.put("dsl.store.suppliers.class", LeveledDslStoreSuppliers.class);
        }
        this.streams = new KafkaStreams(topology(), properties);
    }

    public static void main(String[] arguments) throws IOException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> halt(failure));
        Properties properties = new Properties();
        properties.load(new StringReader(String.join("\n", arguments).replace('\\', '/')));
        new CountingApplication(properties).run();
    }

    private void run() throws IOException {
        streams.setGlobalStateRestoreListener(this);
        streams.setUncaughtExceptionHandler(failure -> {
            halt(failure);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            try {
                System.out.println(execute(command));
            } catch (InvalidStateStoreException | IllegalStateException e) {
                System.out.println(e);
            }
        }
        streams.close();
    }

    private static void halt(Throwable failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    private Topology topology() {
        String prefix = properties.getProperty("application.id") + "-";
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, Long>stream(prefix + LOGGED)
                .groupByKey()
                .count(materialized(LOGGED).withCachingDisabled())
                .toStream()
                .foreach((key, count) -> stallIfRequested());
        builder.<String, Long>stream(prefix + UNLOGGED)
                .groupByKey()
                .count(materialized(UNLOGGED).withLoggingDisabled());
        builder.globalTable(prefix + GLOBAL, materialized(GLOBAL));
        return builder.build(properties);
    }

    private Materialized<String, Long, KeyValueStore<Bytes, byte[]>> materialized(String name) {
        if (!properties.containsKey(EXPLICIT_SUPPLIERS)) {
            return Materialized.as(name);
        }
        KeyValueBytesStoreSupplier supplier = LeveledStores.persistentTimestampedKeyValueStore(name);
        return Materialized.as(new KeyValueBytesStoreSupplier() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public KeyValueStore<Bytes, byte[]> get() {
                KeyValueStore<Bytes, byte[]> store = supplier.get();
                innermostStores.add(store);
                return store;
            }

            @Override
            public String metricsScope() {
                return supplier.metricsScope();
            }
        });
    }

    /** Makes the current record's write durable, and blocks the stream thread so that it is never committed. */
    @SuppressWarnings("deprecation")
    private void stallIfRequested() {
        if (stallAtNextRecord) {
            innermostStores.stream().filter(StateStore::isOpen).forEach(StateStore::flush);
            stalled = true;
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    private Object execute(String command) {
        return switch (command) {
            case LOGGED, UNLOGGED, GLOBAL -> sum(store(command).all());
            case "state" -> streams.state();
            case "restored" -> restored;
            case "stall" -> {
                stallAtNextRecord = true;
                yield stalled;
            }
            case "active" ->
                streams.metadataForLocalThreads().stream()
                        .flatMap(thread -> thread.activeTasks().stream())
                        .filter(task -> task.taskId().subtopology() == 0)
                        .count();
            case "queries" -> sumsOfQueries();
            case "headers" ->
                LeveledStores.persistentTimestampedKeyValueStoreWithHeaders("supported")
                        .name();
            default -> throw new IllegalArgumentException("unknown command: command=" + command);
        };
    }

    /** Adds up the logged store with each kind of scan. */
    private List<Long> sumsOfQueries() {
        ReadOnlyKeyValueStore<String, Long> store = store(LOGGED);
        var request = StateQueryRequest.inStore(LOGGED)
                .withQuery(RangeQuery.<String, Long>withNoBounds().withDescendingKeys())
                .enableExecutionInfo();
        return List.of(
                sum(store.reverseRange("a", "z")) + sum(store.range("z", "a")),
                sum(store.prefixScan("key", new StringSerializer())),
                streams.query(request).getPartitionResults().values().stream()
                        .mapToLong(result -> sum(result.getResult()))
                        .sum());
    }

    /** Includes standbys. */
    private ReadOnlyKeyValueStore<String, Long> store(String name) {
        return streams.store(
                StoreQueryParameters.fromNameAndType(name, QueryableStoreTypes.<String, Long>keyValueStore())
                        .enableStaleStores());
    }

    private static long sum(KeyValueIterator<String, Long> entries) {
        try (entries) {
            long sum = 0;
            while (entries.hasNext()) {
                sum += entries.next().value;
            }
            return sum;
        }
    }

    @Override
    public void onRestoreStart(TopicPartition partition, String store, long from, long to) {}

    @Override
    public void onBatchRestored(TopicPartition partition, String store, long offset, long records) {
        if (store.equals(LOGGED)) {
            restored.addAndGet(records);
        }
    }

    @Override
    public void onRestoreEnd(TopicPartition partition, String store, long records) {}
}
