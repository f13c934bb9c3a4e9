package kvstore.kafka;

import java.time.Duration;
import kvstore.StoreOptions;

/**
 * The settings of a state store that do not come from the Streams configuration.
 *
 * @param flushInterval the time between periodic flushes. Without them, the files of a store with few writes could be
 *     days old after a crash, and log compaction could have removed the tombstones that bring them up to date
 */
record Environment(KafkaVersion kafka, StoreOptions options, Duration flushInterval) {
    private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(30);

    /** @throws IllegalStateException if the version of Kafka Streams is not supported */
    static Environment detect() {
        return new Environment(KafkaVersion.requireSupported(), StoreOptions.defaults(), FLUSH_INTERVAL);
    }
}
