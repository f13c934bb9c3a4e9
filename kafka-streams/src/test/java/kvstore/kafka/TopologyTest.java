package kvstore.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import kvstore.repeat.LongTest;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.internals.ProcessorStateManager;
import org.apache.kafka.streams.processor.internals.StreamTask;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.TimestampedKeyQuery;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.internals.StoreQueryUtils;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Counts words in Kafka's test driver, through all of Kafka's store layers. RocksDB is not on the class path. */
@LongTest
class TopologyTest {
    private static final TopicPartition CHANGELOG = new TopicPartition("app-counts-changelog", 0);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @CsvSource({"default, at_least_once", "headers, at_least_once", "default, exactly_once_v2"})
    void countsContinueAfterRestorationFromTheChangelog(String format, String guarantee) throws Exception {
        Properties properties = properties();
        properties.put(StreamsConfig.DSL_STORE_FORMAT_CONFIG, format);
        properties.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, guarantee);
        List<TestRecord<byte[], byte[]>> changelog;
        try (TopologyTestDriver driver = count(Materialized.as("counts"), properties)) {
            send(driver, "tea", 10);
            send(driver, "tea", 20);
            send(driver, "", 30);
            changelog = driver.createOutputTopic(
                            CHANGELOG.topic(), new ByteArrayDeserializer(), new ByteArrayDeserializer())
                    .readRecordsToList();
        }

        try (TopologyTestDriver driver = count(Materialized.as("counts"), properties)) {
            KeyValueStore<String, ValueAndTimestamp<Long>> counts = driver.getTimestampedKeyValueStore("counts");
            assertThat(counts.get("tea")).isNull();

            restore(driver, changelog);
            send(driver, "", 40);

            assertThat(counts.get("tea")).isEqualTo(ValueAndTimestamp.make(2L, 20));
            assertThat(counts.get("")).isEqualTo(ValueAndTimestamp.make(2L, 40));
            assertThat(directory.resolve("app/0_0/counts/STORE")).content().contains("leveled");
        }
    }

    @Test
    void storeReportsItsOffsetAndAnswersTimestampedQueries() {
        Properties properties = properties();
        properties.remove(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG);
        try (TopologyTestDriver driver =
                count(Materialized.as(LeveledStores.persistentTimestampedKeyValueStore("counts")), properties)) {
            send(driver, "tea", 10);
            send(driver, "tea", 20);
            StateStore store = Objects.requireNonNull(driver.getAllStateStores().get("counts"));
            PositionBound bound = PositionBound.at(Position.emptyPosition().withComponent("words", 0, 1));

            assertThat(store.committedOffset(CHANGELOG)).isEqualTo(1L);
            assertThat(store.query(
                                    TimestampedKeyQuery.<String, Long>withKey("tea")
                                            .skipCache(),
                                    bound,
                                    new QueryConfig(false))
                            .getResult())
                    .isEqualTo(ValueAndTimestamp.make(2L, 20));
        }
    }

    /** Calls the method with which Kafka's RocksDB store reads its position when it opens. */
    @Test
    void switchToRocksDbFailsAndNamesTheRemedy() {
        try (TopologyTestDriver driver = count(Materialized.as("counts"), properties())) {
            send(driver, "tea", 10);
            File task = directory.resolve("app/0_0").toFile();

            assertThatThrownBy(() ->
                            StoreQueryUtils.maybeMigrateExistingPositionFile(task, "counts", Position.emptyPosition()))
                    .hasMessageContaining("KafkaStreams.cleanUp()");
        }
    }

    private Properties properties() {
        Properties properties = new Properties();
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        properties.put(StreamsConfig.STATE_DIR_CONFIG, directory.toString());
        properties.put(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG, LeveledDslStoreSuppliers.class);
        return properties;
    }

    private static TopologyTestDriver count(
            Materialized<String, Long, KeyValueStore<Bytes, byte[]>> store, Properties properties) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count(store);
        return new TopologyTestDriver(builder.build(), properties);
    }

    private static void send(TopologyTestDriver driver, String word, long timestamp) {
        driver.createInputTopic("words", new StringSerializer(), new StringSerializer())
                .pipeInput(word, "", Instant.ofEpochMilli(timestamp));
    }

    /** The driver never restores, so this passes the records to its state manager, as Kafka's changelog reader does. */
    private static void restore(TopologyTestDriver driver, List<TestRecord<byte[], byte[]>> changelog)
            throws Exception {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (TestRecord<byte[], byte[]> logged : changelog) {
            records.add(new ConsumerRecord<>(
                    CHANGELOG.topic(),
                    CHANGELOG.partition(),
                    records.size(),
                    logged.timestamp(),
                    TimestampType.CREATE_TIME,
                    logged.key().length,
                    logged.value().length,
                    logged.key(),
                    logged.value(),
                    logged.headers(),
                    Optional.empty()));
        }
        StreamTask task = (StreamTask)
                ReflectionSupport.tryToReadFieldValue(TopologyTestDriver.class.getDeclaredField("task"), driver)
                        .get();
        ProcessorStateManager manager = task.stateManager();
        Object store = ReflectionSupport.invokeMethod(
                ProcessorStateManager.class.getDeclaredMethod("storeMetadata", TopicPartition.class),
                manager,
                CHANGELOG);
        Method restore = ProcessorStateManager.class.getDeclaredMethod(
                "restore", Objects.requireNonNull(store).getClass(), List.class, OptionalLong.class);
        ReflectionSupport.invokeMethod(restore, manager, store, records, OptionalLong.empty());
    }
}
