package kvstore.kafka;

import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.HeadersBytesStore;
import org.apache.kafka.streams.state.HeadersBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.TimestampedBytesStore;

/**
 * Suppliers of state stores on the {@code leveled} engine. Each method replaces the method of the same name in Kafka's
 * {@code Stores}.
 *
 * <p>All stores of a JVM that have the same values for the three properties below share one block cache, one memtable
 * budget and one set of threads. Set the properties in the Streams configuration.
 *
 * <p>Each method throws {@link IllegalStateException} unless the version of Kafka Streams is 3.9 to 4.4.
 */
public final class LeveledStores {
    /** The size of the shared block cache, in bytes. Default: one eighth of the maximum heap size. */
    public static final String BLOCK_CACHE_BYTES_CONFIG = "kvstore.block.cache.bytes";

    /** The total size of all memtables, in bytes; at least 1 MiB. Default: one eighth of the maximum heap size. */
    public static final String MEMTABLE_BYTES_CONFIG = "kvstore.memtable.bytes";

    /** The number of flush threads, and also of compaction threads. Default: half the processors, at least 2. */
    public static final String BACKGROUND_THREADS_CONFIG = "kvstore.background.threads";

    private LeveledStores() {}

    /** Returns a supplier of stores that hold plain values, for {@code Stores.keyValueStoreBuilder}. */
    public static KeyValueBytesStoreSupplier persistentKeyValueStore(String name) {
        return new Supplier(name, environment -> new LeveledStateStore(name, "plain", environment));
    }

    /**
     * Returns a supplier of stores that keep a timestamp with each value, for {@code Materialized.as} and {@code
     * Stores.timestampedKeyValueStoreBuilder}.
     */
    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStore(String name) {
        return new Supplier(name, environment -> new TimestampedStore(name, environment));
    }

    /** Returns a supplier of stores that keep a timestamp and the record's headers with each value. Needs Kafka 4.3. */
    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStoreWithHeaders(String name) {
        KafkaVersion kafka = KafkaVersion.requireSupported();
        if (!kafka.supportsHeaders()) {
            throw new IllegalStateException("stores with headers require Kafka Streams 4.3 or later; upgrade it, or use"
                    + " persistentTimestampedKeyValueStore: version=" + kafka.name());
        }
        return new HeadersSupplier(name);
    }

    private static class Supplier implements KeyValueBytesStoreSupplier {
        private final Environment environment = Environment.detect();
        private final String name;
        private final Function<Environment, LeveledStateStore> factory;

        Supplier(String name, Function<Environment, LeveledStateStore> factory) {
            this.name = Objects.requireNonNull(name, "name");
            this.factory = factory;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return factory.apply(environment);
        }

        @Override
        public String metricsScope() {
            return "leveled";
        }
    }

    // Kafka Streams encodes the values itself. The marker interfaces of the following classes select the encoding.

    private static final class HeadersSupplier extends Supplier implements HeadersBytesStoreSupplier {
        HeadersSupplier(String name) {
            super(name, environment -> new HeadersStore(name, environment));
        }
    }

    private static final class TimestampedStore extends LeveledStateStore implements TimestampedBytesStore {
        TimestampedStore(String name, Environment environment) {
            super(name, "timestamped", environment);
        }
    }

    private static final class HeadersStore extends LeveledStateStore implements HeadersBytesStore {
        HeadersStore(String name, Environment environment) {
            super(name, "headers", environment);
        }
    }
}
