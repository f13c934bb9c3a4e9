package kvstore.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import kvstore.StoreOptions;
import kvstore.io.AppendFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.query.Position;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exactly-once recovery on a simulated disk, with the calls that Kafka makes before and after version 4.3. */
class RecoveryTest {
    private static final String OLDER = "4.2.0";
    private static final String NEWER = "4.3.0";
    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", FakeTask.PARTITION);
    private static final Bytes KEY = Bytes.wrap("key".getBytes(UTF_8));
    private static final byte[] VALUE = {1};

    private final FakeTask task = new FakeTask();
    private final Path directory = task.stateDir().toPath();
    private final Path checkpoint = directory.resolve(".checkpoint");
    private final List<LeveledStateStore> stores = new ArrayList<>();
    private SimulatedDisk disk = new SimulatedDisk();
    private @Nullable String changelogTopic = CHANGELOG.topic();

    @AfterEach
    void closeStores() {
        stores.forEach(LeveledStateStore::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDER, NEWER})
    void checkpointedDataAndPositionSurviveACleanRestart(String nextVersion) throws IOException {
        LeveledStateStore store = open(OLDER);
        task.process("input", 7);
        store.put(KEY, VALUE);
        checkpoint(store);
        store.close();

        LeveledStateStore restarted = open(nextVersion);

        assertThat(restarted.get(KEY)).isEqualTo(VALUE);
        assertThat(restarted.getPosition().getPartitionPositions("input")).containsValue(7L);
        assertThat(disk.exists(checkpoint)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDER, NEWER})
    void uncommittedWriteIsDiscardedTogetherWithTheCheckpointFile(String nextVersion) throws IOException {
        crashWithAWriteAfterTheCheckpoint();

        assertThat(open(nextVersion).get(KEY)).isNull();
        assertThat(disk.exists(checkpoint)).isFalse();
    }

    @Test
    void recoveryIsRepeatedIfTheCheckpointFileSurvivesAPowerLoss() throws IOException {
        crashWithAWriteAfterTheCheckpoint();
        SimulatedDisk recovering = disk;
        int first = recovering.operationCount();
        open(OLDER).close();

        for (int count = first; count <= recovering.operationCount(); count++) {
            for (CrashState state : recovering.history().statesAfter(count, 0)) {
                disk = state.disk();
                if (disk.exists(checkpoint)) {
                    open(OLDER).close();
                    assertThat(disk.exists(checkpoint)).as("%s", state).isFalse();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDER, NEWER})
    void storeWithoutAChangelogIsNeverEmptied(String nextVersion) throws IOException {
        changelogTopic = null;
        crashWithAWriteAfterTheCheckpoint();

        assertThat(open(nextVersion).get(KEY)).isEqualTo(VALUE);
        assertThat(disk.exists(checkpoint)).isTrue();
    }

    @Test
    void globalStoreIsKeptIfKafkaHasAlreadyReadItsOffsets() throws IOException {
        task.makeGlobal();
        crashWithAWriteAfterTheCheckpoint();

        assertThat(open(OLDER).get(KEY)).isEqualTo(VALUE);
    }

    @Test
    void emptyGlobalStoreFailsOnlyIfKafkaWouldSkipRecordsOfItsTopic() throws IOException {
        task.makeGlobal();
        disk.createDirectories(directory);
        write(checkpoint, "0\n1\nchangelog 3 1\n".getBytes(UTF_8));

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> open(OLDER)).hasStackTraceContaining("delete the directory");
        }
        changelogTopic = "added";
        assertThat(open(OLDER).get(KEY)).isNull();
    }

    @Test
    void globalStoreSurvivesAnUpgradeAlthoughKafkaNeverCommittedIt() {
        task.makeGlobal();
        LeveledStateStore store = open(OLDER);
        store.put(KEY, VALUE);
        store.close();

        assertThat(open(NEWER).get(KEY)).isEqualTo(VALUE);
    }

    @Test
    void standbyKeepsItsDataAndCheckpointFileAfterACrash() throws IOException {
        LeveledStateStore store = open(OLDER);
        task.restore(List.of(KeyValue.pair(KEY.get(), VALUE)));
        checkpoint(store);
        disk = disk.killed();

        assertThat(open(OLDER).get(KEY)).isEqualTo(VALUE);
        assertThat(disk.exists(checkpoint)).isTrue();
    }

    @Test
    void offsetFromBeforeADowngradeIsNotReportedAfterTheNextUpgrade() {
        LeveledStateStore store = open(NEWER);
        store.commit(Map.of(CHANGELOG, 1L));
        store.close();

        open(OLDER).close();

        assertThat(open(NEWER).committedOffset(CHANGELOG)).isNull();
    }

    /** The fixture is a task directory of {@link CountingApplication} after one batch and a clean shutdown. */
    @Test
    void releasedStateKeepsItsDataOffsetAndPosition() throws IOException {
        String input = "app-1b01622c-b112-4d50-8b68-2c72f6766c11-logged";
        unpack("ffe21a13-kafka-4.4.zip");

        LeveledStateStore store = open("4.4.0");

        try (var entries = store.all()) {
            assertThat(entries).toIterable().hasSize(47).allSatisfy(entry -> {
                assertThat(entry.key.toString()).startsWith("key");
                assertThat(ByteBuffer.wrap(entry.value).getLong(Long.BYTES)).isEqualTo(1); // after the timestamp
            });
        }
        assertThat(store.committedOffset(new TopicPartition(input + "-changelog", 0)))
                .isEqualTo(48);
        assertThat(store.getPosition()).isEqualTo(Position.emptyPosition().withComponent(input, 0, 46));
    }

    /** In this fixture, a restart emptied the store, and Kafka then wrote its old offset to the checkpoint file. */
    @ParameterizedTest
    @ValueSource(strings = {OLDER, NEWER})
    void releasedStateThatWasWronglyEmptiedLosesItsCheckpointFile(String version) throws IOException {
        unpack("ffe21a13-kafka-3.9.zip");
        assertThat(disk.exists(checkpoint)).isTrue();

        open(version);

        assertThat(disk.exists(checkpoint)).isFalse();
    }

    private void crashWithAWriteAfterTheCheckpoint() throws IOException {
        LeveledStateStore store = open(OLDER);
        checkpoint(store);
        store.put(KEY, VALUE);
        store.flush();
        disk = disk.killed();
    }

    private void checkpoint(LeveledStateStore store) throws IOException {
        store.flush();
        task.notifyCommit();
        write(checkpoint, "0\n1\nchangelog 3 1\n".getBytes(UTF_8));
    }

    private void unpack(String fixture) throws IOException {
        try (ZipInputStream archive =
                new ZipInputStream(Objects.requireNonNull(getClass().getResourceAsStream(fixture)))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                write(directory.resolve(entry.getName()), archive.readAllBytes());
            }
        }
    }

    private void write(Path path, byte[] contents) throws IOException {
        Path parent = Objects.requireNonNull(path.getParent());
        disk.createDirectories(parent);
        try (AppendFile file = disk.create(path)) {
            file.append(contents, 0, contents.length);
            file.force();
        }
        disk.forceDirectory(parent);
    }

    private LeveledStateStore open(String version) {
        task.appConfigs().put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        Environment environment = new Environment(
                KafkaVersion.parse(version), StoreOptions.defaults().withDisk(disk), Duration.ofDays(1));
        LeveledStateStore store = new LeveledStateStore("logged", "timestamped", environment);
        stores.add(store);
        store.init(task.withChangelog(changelogTopic), store);
        return store;
    }
}
