package kvstore.kafka;

import static kvstore.kafka.LeveledStores.BACKGROUND_THREADS_CONFIG;
import static kvstore.kafka.LeveledStores.BLOCK_CACHE_BYTES_CONFIG;
import static kvstore.kafka.LeveledStores.MEMTABLE_BYTES_CONFIG;
import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.ConfigDef.Type.LONG;
import static org.apache.kafka.common.config.ConfigDef.Type.STRING;

import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;

/** The properties of a Streams application that affect its state stores. */
record StoreConfig(SharedResources.Budget budget, boolean exactlyOnce) {
    private static final String GUARANTEE = StreamsConfig.PROCESSING_GUARANTEE_CONFIG;
    private static final String TRANSACTIONAL = "enable.transactional.statestores";

    private static final long DEFAULT_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final int DEFAULT_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);

    private static final ConfigDef DEFINITION = new ConfigDef()
            .define(BLOCK_CACHE_BYTES_CONFIG, LONG, DEFAULT_BYTES, atLeast(0), Importance.MEDIUM, "")
            .define(MEMTABLE_BYTES_CONFIG, LONG, DEFAULT_BYTES, atLeast(1 << 20), Importance.MEDIUM, "")
            .define(BACKGROUND_THREADS_CONFIG, INT, DEFAULT_THREADS, atLeast(1), Importance.LOW, "")
            .define(GUARANTEE, STRING, StreamsConfig.AT_LEAST_ONCE, Importance.HIGH, "")
            .define(TRANSACTIONAL, BOOLEAN, false, Importance.HIGH, "");

    /** @throws ConfigException if a value is invalid or not supported */
    static StoreConfig parse(Map<String, Object> properties) {
        AbstractConfig config = new AbstractConfig(DEFINITION, properties, false);
        if (config.getBoolean(TRANSACTIONAL)) {
            throw new ConfigException(
                    TRANSACTIONAL, true, "leveled state stores do not buffer uncommitted writes; set it to false");
        }
        return new StoreConfig(
                new SharedResources.Budget(
                        config.getLong(BLOCK_CACHE_BYTES_CONFIG),
                        config.getLong(MEMTABLE_BYTES_CONFIG),
                        config.getInt(BACKGROUND_THREADS_CONFIG)),
                !config.getString(GUARANTEE).equals(StreamsConfig.AT_LEAST_ONCE));
    }
}
