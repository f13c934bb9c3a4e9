package kvstore.kafka;

import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;

/**
 * Makes the Streams DSL keep its key-value stores in the {@code leveled} engine. Window and session stores remain in
 * RocksDB. Name this class in the property {@code dsl.store.suppliers.class}.
 */
public final class LeveledDslStoreSuppliers implements DslStoreSuppliers {
    private final KafkaVersion kafka = KafkaVersion.requireSupported();

    /**
     * Creates the suppliers. Kafka Streams calls this constructor by reflection.
     *
     * @throws IllegalStateException if the version of Kafka Streams is not supported
     */
    public LeveledDslStoreSuppliers() {}

    @Override
    @SuppressWarnings("deprecation") // older versions have only isTimestamped
    public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
        if (!kafka.supportsHeaders()) {
            return params.isTimestamped()
                    ? LeveledStores.persistentTimestampedKeyValueStore(params.name())
                    : LeveledStores.persistentKeyValueStore(params.name());
        }
        return switch (params.dslStoreFormat()) {
            case PLAIN -> LeveledStores.persistentKeyValueStore(params.name());
            case TIMESTAMPED -> LeveledStores.persistentTimestampedKeyValueStore(params.name());
            case HEADERS -> LeveledStores.persistentTimestampedKeyValueStoreWithHeaders(params.name());
        };
    }

    @Override
    public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
        return BuiltInDslStoreSuppliers.ROCKS_DB.windowStore(params);
    }

    @Override
    public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
        return BuiltInDslStoreSuppliers.ROCKS_DB.sessionStore(params);
    }
}
