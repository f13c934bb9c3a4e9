package kvstore.kafka;

import kvstore.repeat.LongTest;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.internals.AbstractKeyValueStoreTest;

/** Runs the test suite that Kafka's built-in key-value stores share, unchanged. */
@LongTest
class KafkaStoreSuiteTest extends AbstractKeyValueStoreTest {
    @Override
    @SuppressWarnings("unchecked") // the suite configures matching serdes
    protected <K, V> KeyValueStore<K, V> createKeyValueStore(StateStoreContext context) {
        KeyValueStore<K, V> created = Stores.keyValueStoreBuilder(
                        LeveledStores.persistentKeyValueStore("my-store"), (Serde<K>) context.keySerde(), (Serde<V>)
                                context.valueSerde())
                .build();
        created.init(context, created);
        return created;
    }
}
