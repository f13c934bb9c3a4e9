/**
 * Kafka Streams key-value state stores on the {@code leveled} engine. {@link kvstore.kafka.LeveledDslStoreSuppliers}
 * selects them for a whole application, and {@link kvstore.kafka.LeveledStores} for a single store.
 */
@NullMarked
package kvstore.kafka;

import org.jspecify.annotations.NullMarked;
