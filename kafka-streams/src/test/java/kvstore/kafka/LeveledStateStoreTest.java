package kvstore.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kvstore.StoreOptions;
import kvstore.internal.ResourcePool;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.RangeQuery;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The parts of the state store contract that Kafka's suite does not cover, on a simulated disk. */
class LeveledStateStoreTest {
    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", FakeTask.PARTITION);
    private static final TopicPartition OTHER = new TopicPartition("changelog", 4);

    private final FakeTask task = new FakeTask();
    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<LeveledStateStore> stores = new ArrayList<>();
    private final LeveledStateStore store = open(disk, "plain");

    @AfterEach
    void closeStores() {
        stores.forEach(LeveledStateStore::close);
    }

    @Test
    void emptyKeyAndEmptyValueAreStored() {
        store.put(key(""), bytes(""));

        assertThat(store.get(key(""))).isEmpty();
        assertThat(keys(store.all())).containsExactly("");
    }

    @Test
    void rangesIncludeBothBoundsAndNoMetadata() {
        put("", "a", "b", "b\0", "\u00ff");
        store.commit(Map.of(CHANGELOG, 4L));

        assertThat(keys(store.range(key("a"), key("b")))).containsExactly("a", "b");
        assertThat(keys(store.reverseRange(null, key("b")))).containsExactly("b", "a", "");
        assertThat(keys(store.reverseAll())).containsExactly("\u00ff", "b\0", "b", "a", "");
    }

    @Test
    void prefixScanHandlesTheEmptyAndTheLargestPrefix() {
        put("a", "\u00ff", "\u00ff\u00ff");

        assertThat(keys(store.prefixScan(bytes("\u00ff"), new ByteArraySerializer())))
                .containsExactly("\u00ff", "\u00ff\u00ff");
        assertThat(keys(store.prefixScan(bytes(""), new ByteArraySerializer()))).hasSize(3);
    }

    @Test
    void restorationAppliesRecordsInOrderAcrossBatches() {
        byte[] large = new byte[600_000];
        task.restore(List.of(
                KeyValue.pair(bytes("a"), large),
                KeyValue.pair(bytes("b"), large),
                KeyValue.pair(bytes("a"), null),
                KeyValue.pair(bytes("c"), bytes("1"))));

        assertThat(keys(store.all())).containsExactly("b", "c");
    }

    @Test
    void dataOffsetsAndPositionSurviveClosingAndInitializingAgain() {
        task.process("input", 7);
        put("a");
        store.commit(Map.of(CHANGELOG, 1L));
        store.close();
        store.init(task, store);

        assertThat(keys(store.all())).containsExactly("a");
        assertThat(store.committedOffset(CHANGELOG)).isEqualTo(1L);
        assertThat(store.getPosition()).isEqualTo(position(7));
    }

    @Test
    void nullOffsetRemovesOneOffsetAndEmptyCommitRemovesAll() {
        store.commit(Map.of(CHANGELOG, 1L, OTHER, 2L));

        store.commit(Collections.singletonMap(CHANGELOG, null));
        assertThat(store.committedOffset(CHANGELOG)).isNull();
        assertThat(store.committedOffset(OTHER)).isEqualTo(2L);

        store.commit(Map.of());
        assertThat(store.committedOffset(OTHER)).isNull();
    }

    @Test
    void offsetIsNeverAheadOfTheDataAfterACrash() {
        put("a");
        store.commit(Map.of(CHANGELOG, 1L));
        store.flush();
        put("b");
        store.commit(Map.of(CHANGELOG, 2L));

        LeveledStateStore recovered = open(disk.killed(), "plain");

        assertThat(keys(recovered.all())).containsExactly("a");
        assertThat(recovered.committedOffset(CHANGELOG)).isEqualTo(1L);
    }

    @Test
    void writesAreFlushedPeriodicallyWithoutACommit() throws Exception {
        store.close();
        LeveledStateStore flushing = open(disk, "plain", Duration.ofMillis(5));

        flushing.put(key("a"), bytes("1"));
        Eventually.isTrue(() -> open(disk.killed(), "plain").get(key("a")) != null);

        flushing.delete(key("a"));
        Eventually.isTrue(() -> open(disk.killed(), "plain").get(key("a")) == null);
    }

    @Test
    void offsetOfTheLastCommitIsFlushedPeriodically() throws Exception {
        store.close();

        open(disk, "plain", Duration.ofMillis(5)).commit(Map.of(CHANGELOG, 1L));

        Eventually.isTrue(() -> open(disk.killed(), "plain").committedOffset(CHANGELOG) != null);
    }

    @Test
    void uncommittedWritesAreKeptAtLeastOnceAndDiscardedExactlyOnce() {
        task.process("input", 7);
        put("committed");
        store.commit(Map.of(CHANGELOG, 1L));
        store.putAll(List.of(KeyValue.pair(key("uncommitted"), bytes("1"))));
        store.flush();

        assertThat(keys(open(disk.killed(), "plain").all())).containsExactly("committed", "uncommitted");

        task.appConfigs().put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        LeveledStateStore recovered = open(disk.killed(), "plain");
        assertThat(keys(recovered.all())).isEmpty();
        assertThat(recovered.committedOffset(CHANGELOG)).isNull();
        assertThat(recovered.getPosition()).isEqualTo(Position.emptyPosition());
    }

    @Test
    void committedAndRestoredWritesSurviveACrashExactlyOnce() {
        put("committed");
        store.commit(Map.of(CHANGELOG, 1L));
        task.restore(List.of(KeyValue.pair(bytes("restored"), bytes("1"))));
        store.flush();
        task.appConfigs().put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);

        LeveledStateStore recovered = open(disk.killed(), "plain");

        assertThat(keys(recovered.all())).containsExactly("committed", "restored");
        assertThat(recovered.committedOffset(CHANGELOG)).isEqualTo(1L);
    }

    @Test
    void diskFailureFailsTheNextCommit() {
        put("a");
        disk.inject(Fault.at(1).fromThenOn());

        assertThatThrownBy(store::flush).isInstanceOf(ProcessorStateException.class);
        assertThatThrownBy(() -> store.commit(Map.of(CHANGELOG, 1L))).isInstanceOf(ProcessorStateException.class);
        assertThatThrownBy(store::close).isInstanceOf(ProcessorStateException.class);
        assertThat(store.isOpen()).isFalse();
    }

    @Test
    void closingTheStoreClosesItsIteratorsAndFiles() {
        put("a");
        store.flush();
        KeyValueIterator<Bytes, byte[]> iterator = store.all();
        assertThat(iterator.peekNextKey()).isEqualTo(key("a"));

        store.close();

        assertThat(disk.openFiles()).isZero();
        assertThatThrownBy(iterator::next).isInstanceOf(InvalidStateStoreException.class);
        assertThatThrownBy(() -> store.get(key("a"))).isInstanceOf(InvalidStateStoreException.class);
        iterator.close();
    }

    @Test
    void queryReturnsItsPositionAndRespectsTheBoundOfItsPartition() {
        task.process("input", 7);
        put("a");
        task.process(null, -1);
        put("punctuated");
        KeyQuery<Bytes, byte[]> query = KeyQuery.withKey(key("a"));

        QueryResult<byte[]> result = query(query, position(7).withComponent("input", 4, 100));

        assertThat(result.getResult()).isEqualTo(bytes("1"));
        assertThat(result.getPosition()).isEqualTo(position(7));
        assertThat(query(query, position(8)).getFailureReason()).isEqualTo(FailureReason.NOT_UP_TO_BOUND);
    }

    @Test
    void rangeQueryReturnsKeysInTheRequestedOrder() {
        put("a", "b", "c");
        RangeQuery<Bytes, byte[]> query = RangeQuery.withLowerBound(key("b"));

        assertThat(keys(query(query, Position.emptyPosition()).getResult())).containsExactly("b", "c");
        assertThat(keys(query(query.withDescendingKeys(), Position.emptyPosition())
                        .getResult()))
                .containsExactly("c", "b");
    }

    @Test
    void failedQueryReportsItsReason() {
        assertThat(query(new Query<String>() {}, Position.emptyPosition()).getFailureReason())
                .isEqualTo(FailureReason.UNKNOWN_QUERY_TYPE);
        store.close();
        assertThat(query(KeyQuery.withKey(key("a")), Position.emptyPosition()).getFailureReason())
                .isEqualTo(FailureReason.STORE_EXCEPTION);
    }

    @Test
    void sizeIsExactForASmallStoreAndEstimatedForALargeOne() {
        put("a", "a", "b");
        store.delete(key("b"));
        assertThat(store.approximateNumEntries()).isEqualTo(1);

        put(IntStream.range(0, 1_500).mapToObj(Integer::toString).toArray(String[]::new));
        assertThat(store.approximateNumEntries()).isBetween(1_501L, 1_510L);
    }

    @Test
    void directoryOfRocksDbIsRejectedUnchanged() throws IOException {
        SimulatedDisk used = new SimulatedDisk();
        used.createDirectories(Path.of("/state/0_3/rocksdb/counts"));

        assertThatThrownBy(() -> open(used, "plain"))
                .isInstanceOf(ProcessorStateException.class)
                .hasMessageContainingAll("counts", "RocksDB's files", "cleanUp()");
        assertThat(used.list(Path.of("/state/0_3"))).containsExactly("rocksdb");
    }

    @Test
    void storeKeepsItsDataAfterRocksDbHasFailedToOpenIt() throws IOException {
        put("a");
        store.close();
        disk.createDirectories(Path.of("/state/0_3/rocksdb/counts"));

        assertThat(keys(open(disk, "plain").all())).containsExactly("a");
    }

    @Test
    void otherValueFormatIsRejectedAndTheDirectoryReleased() {
        put("a");
        store.close();

        assertThatThrownBy(() -> open(disk, "timestamped")).hasMessageContaining("'plain' instead of 'timestamped'");
        assertThat(keys(open(disk, "plain").all())).containsExactly("a");
    }

    @Test
    void invalidAndUnsupportedPropertiesAreRejectedByName() {
        Map.of(LeveledStores.MEMTABLE_BYTES_CONFIG, "1000", "enable.transactional.statestores", "true")
                .forEach((name, value) -> assertThatThrownBy(() -> StoreConfig.parse(Map.of(name, value)))
                        .isInstanceOf(ConfigException.class)
                        .hasMessageContaining(name));
    }

    @Test
    void storesShareResourcesUntilTheLastOneIsClosed() {
        LeveledStateStore second = open(new SimulatedDisk(), "plain");
        SharedResources shared =
                SharedResources.acquire(StoreConfig.parse(Map.of()).budget());
        shared.close();
        long both = shared.resources().memtableBytes();

        store.close();
        assertThat(shared.resources().memtableBytes()).isPositive().isLessThan(both);
        assertThat(ResourcePool.of(shared.resources()).flushes().isShutdown()).isFalse();

        second.close();
        assertThat(ResourcePool.of(shared.resources()).flushes().isShutdown()).isTrue();
    }

    private LeveledStateStore open(SimulatedDisk on, String format) {
        return open(on, format, Duration.ofDays(1));
    }

    private LeveledStateStore open(SimulatedDisk on, String format, Duration flushInterval) {
        StoreOptions options = StoreOptions.defaults().withDisk(on);
        LeveledStateStore opened = new LeveledStateStore(
                "counts", format, new Environment(KafkaVersion.requireSupported(), options, flushInterval));
        stores.add(opened);
        opened.init(task, opened);
        return opened;
    }

    private void put(String... keys) {
        for (String key : keys) {
            store.put(key(key), bytes("1"));
        }
    }

    private <R> QueryResult<R> query(Query<R> query, Position bound) {
        return store.query(query, PositionBound.at(bound), new QueryConfig(false));
    }

    private static Position position(long offset) {
        return Position.emptyPosition().withComponent("input", FakeTask.PARTITION, offset);
    }

    private static List<String> keys(KeyValueIterator<Bytes, byte[]> iterator) {
        try (iterator) {
            List<String> keys = new ArrayList<>();
            iterator.forEachRemaining(entry -> keys.add(new String(entry.key.get(), ISO_8859_1)));
            return keys;
        }
    }

    private static Bytes key(String text) {
        return Bytes.wrap(bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
