package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreStep;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Change;
import kvstore.net.v1.Entry;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.OpenSnapshot;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.production.recovery.Recovery;
import kvstore.production.settings.SettingsClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores the backup of a cluster with two shards into running clusters. */
@LongTest
@Timeout(600)
class ClusterRestoreIT {
    /** Enough for several batches from each old shard to each new one. */
    private static final int KEYS = 6_000;

    private static final Duration TTL = Duration.ofHours(1);
    private static final String LIMIT = "limit/scrub-rate";

    @TempDir
    private static Path old;

    private static StoredBackup backup;
    private static long lastOldVersion;

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init") // each test starts the cluster that it needs
    private TestCluster cluster;

    @BeforeAll
    static void backUp() throws Exception {
        try (TestCluster source = sharded(old.resolve("cluster"), 2);
                KvClient client = source.client()) {
            for (int i = 0; i < KEYS; i += 500) {
                WriteBatch batch = new WriteBatch();
                for (int k = i; k < i + 500; k++) {
                    batch.put(key(k), value(k));
                }
                client.write(batch);
            }
            client.put(key(0), value(0), TTL);
            set(source, LIMIT, "123");
            var _ = BackupRun.run(source.address("n1"), backups(old), 1, TestCluster.options());
            lastOldVersion = get(source, key(0)).getVersion();
        }
        backup = StoredBackup.find(old.resolve("backups"), RealDisk.instance());
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void anotherNumberOfShardsGetsEveryKeyTtlAndLimitWithHigherVersions() throws Exception {
        cluster = sharded(directory, 3);

        ClusterRestore.Result result = restore(backup, progress -> {});

        assertThat(result).isEqualTo(new ClusterRestore.Result(KEYS, List.of(), false));
        assertHasAllKeys();
        Found expiring = get(cluster, key(0));
        assertThat(expiring.getTtlMillis()).isBetween(TTL.toMillis() / 2, TTL.toMillis());
        assertThat(expiring.getVersion()).isGreaterThan(lastOldVersion + (1L << 40));
        assertThat(settings()).containsEntry(LIMIT, ByteString.copyFromUtf8("123"));
    }

    @Test
    void clientsGetAnErrorUntilAnInterruptedRestoreIsResumed() throws Exception {
        cluster = sharded(directory, 3);
        interruptRestore();
        Write.Builder put = Write.newBuilder().addChanges(Change.newBuilder().setKey(ByteString.copyFrom(key(1))));

        for (String node : List.of("n1", "n2", "n3", "n4")) {
            for (Request.Builder request : List.of(
                    Request.newBuilder().setGet(Get.newBuilder().setKey(ByteString.copyFrom(key(1)))),
                    Request.newBuilder().setWrite(put),
                    Request.newBuilder().setOpenSnapshot(OpenSnapshot.getDefaultInstance()))) {
                Failure failure =
                        askBetweenElections(cluster.address(node), request).getFailure();
                assertThat(failure.getReason()).as("%s", request).isEqualTo(Failure.Reason.UNAVAILABLE);
                assertThat(failure.getMessage()).as("%s", request).contains("being restored");
            }
        }
        List<ClusterRestore.Progress> resumed = new ArrayList<>();
        assertThat(restore(backup, resumed::add).keys()).isEqualTo(KEYS);

        assertThat(resumed.stream().filter(progress -> progress.keys() > 0).findFirst())
                .hasValueSatisfying(first -> assertThat(first.keys()).isGreaterThanOrEqualTo(KEYS / 2));
        assertHasAllKeys();
    }

    @Test
    void restoreContinuesThroughAFailover() throws Exception {
        cluster = sharded(directory, 4); // every node leads a shard
        String leader = cluster.leader();
        AtomicBoolean stopped = new AtomicBoolean();

        ClusterRestore.Result result = restore(backup, progress -> {
            if (progress.keys() > 0 && !stopped.getAndSet(true)) {
                try {
                    cluster.stop(leader);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });

        assertThat(result.keys()).isEqualTo(KEYS);
        assertHasAllKeys();
    }

    @Test
    void restoreThatWasInterruptedWhileFinishingKeepsTheWritesOfClients() throws Exception {
        cluster = sharded(directory, 2);
        assertThatThrownBy(() -> restore(backup, progress -> {
                    if (progress.shardsRead() == progress.shards()) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
        try (RestoreTarget target = new RestoreTarget(cluster.address("n1"), Login.NONE);
                KvClient client = cluster.client()) {
            RestoreReply first = target.read(firstGroup().getGroup());
            for (var shard : first.getPlacement().getGroupsList()) {
                var _ = target.apply(
                        shard.getGroup(),
                        RestoreStep.newBuilder()
                                .setId(first.getState().getPlan().getId())
                                .setFinish(true));
            }
            client.delete(key(1));

            assertThat(restore(backup, progress -> {}).keys()).isEqualTo(KEYS);

            assertThat(client.get(key(1))).isNull();
        }
    }

    @Test
    void clusterWithAKeyInOneShardIsRefusedAndUnchanged() throws Exception {
        cluster = sharded(directory, 2);
        try (KvClient client = cluster.client()) {
            client.put(key(1), value(2));

            assertThatThrownBy(() -> restore(backup, progress -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("has or had keys");

            assertThat(client.get(key(1))).isEqualTo(value(2));
            assertThat(settings()).doesNotContainKey(LIMIT);
        }
    }

    @Test
    void ttlsDoNotRunDuringARestore() throws Exception {
        cluster = TestCluster.started(1, directory);
        interruptRestore();
        long interrupted = System.nanoTime();
        Eventually.isTrue(
                () -> System.nanoTime() - interrupted > Duration.ofSeconds(3).toNanos());
        long leftInBackup = ttlInBackup();

        long beforeLastBatch = restoreAndTimeTheLastBatch();

        long ttlMillis = get(cluster, key(0)).getTtlMillis();
        long runningMillis =
                Duration.ofNanos(System.nanoTime() - beforeLastBatch).toMillis();
        assertThat(ttlMillis).isBetween(leftInBackup - runningMillis - 1, leftInBackup + 1_000);
    }

    private long ttlInBackup() throws IOException {
        long[] ttlMillis = {0};
        backup.forEachGroup(directory, TestCluster.options(), group -> {
            if (group.store().slotCount() > 0) {
                try (var snapshot = group.store().snapshot();
                        Cursor cursor = snapshot.scan(KeyRange.only(key(0)))) {
                    ttlMillis[0] +=
                            cursor.next() ? cursor.timeToLive().orElseThrow().toMillis() : 0;
                }
            }
        });
        return ttlMillis[0];
    }

    private long restoreAndTimeTheLastBatch() throws IOException {
        long[] nanos = {0};
        var _ = restore(backup, progress -> nanos[0] = System.nanoTime());
        return nanos[0];
    }

    @Test
    void clusterKeepsItsOwnLimit() throws Exception {
        cluster = TestCluster.started(1, directory);
        set(cluster, LIMIT, "456");

        assertThat(restore(backup, progress -> {}).keptSettings()).containsExactly(LIMIT);

        assertThat(settings()).containsEntry(LIMIT, ByteString.copyFromUtf8("456"));
    }

    @Test
    void prefixSelectsTheKeys() throws Exception {
        cluster = TestCluster.started(1, directory);

        assertThat(withPrefix("k0001").keys()).isEqualTo(10);
    }

    @Test
    void unfinishedRestoreAllowsNoOtherRestoreBackupOrRecovery() throws Exception {
        cluster = TestCluster.started(1, directory.resolve("cluster"));
        interruptRestore();

        assertThatThrownBy(() -> withPrefix("k1")).hasMessageContaining("is restoring " + backup.name());
        assertThatThrownBy(() -> BackupRun.run(cluster.address("n1"), backups(directory), 1, TestCluster.options()))
                .hasMessageContaining("being restored");
        cluster.stopAll();
        assertThatThrownBy(() -> Recovery.from(List.of(cluster.directoryOf("n1")), directory, TestCluster.options())
                        .missingSlots())
                .hasMessageContaining("only a part of the backup");
    }

    @Test
    void repeatingACompleteRestoreSucceedsAndChangesNothing() throws Exception {
        cluster = TestCluster.started(1, directory);
        var _ = restore(backup, progress -> {});

        try (KvClient client = cluster.client()) {
            client.delete(key(1));

            assertThat(restore(backup, progress -> {})).isEqualTo(new ClusterRestore.Result(KEYS, List.of(), true));

            assertThat(client.get(key(1))).isNull();
        }
        assertThatThrownBy(() -> withPrefix("k1")).hasMessageContaining("was already restored");
        assertThatThrownBy(this::abandon).hasMessageContaining("has no unfinished restore");
    }

    @Test
    void restoreThatIsRepeatedAfterShardingCountsEachKeyOnce() throws Exception {
        cluster = TestCluster.started(3, directory, TestCluster.STABLE);
        var _ = restore(backup, progress -> {});
        cluster.add("n4");
        shard(cluster, 2);

        assertThat(restore(backup, progress -> {})).isEqualTo(new ClusterRestore.Result(KEYS, List.of(), true));
    }

    @Test
    void waitingClusterIsShardedAndThenTakesAnotherRestoreAfterAnAbandonedOne() throws Exception {
        cluster = TestCluster.awaitingRestore(directory);
        for (String name : List.of("n2", "n3", "n4")) {
            cluster.add(name);
        }
        shard(cluster, 2);
        Write.Builder put = Write.newBuilder().addChanges(Change.newBuilder().setKey(ByteString.copyFrom(key(1))));
        assertThat(askBetweenElections(
                                cluster.address("n4"), Request.newBuilder().setWrite(put))
                        .getFailure()
                        .getMessage())
                .contains("being restored");
        interruptRestore();

        abandon();
        abandon();

        assertThat(cluster.node("n4").control().notReady()).isPresent();
        assertThat(withPrefix("k0001").keys()).isEqualTo(10);
        try (KvClient client = cluster.client();
                Cursor cursor = client.scan(KeyRange.all())) {
            for (int i = 10; i < 20; i++) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.key()).isEqualTo(key(i));
            }
            assertThat(cursor.next()).isFalse();
        }
    }

    @Test
    void restoreThatTheReleasedProgramBeganIsResumedWithoutItsRemovedSettings() throws Exception {
        cluster = TestCluster.started(1, directory);
        RestorePlan.Builder plan =
                RestorePlan.newBuilder().setBackupSha256(backup.sha256()).setRevision(1L << 50);
        RestoreBatch.Builder batch = RestoreBatch.newBuilder()
                .setSource("earlier")
                .addEntries(Entry.newBuilder().setKey(ByteString.copyFrom(key(1))));
        try (RestoreTarget target = new RestoreTarget(cluster.address("n1"), Login.NONE)) {
            var unused = target.apply(
                    firstGroup().getGroup(), RestoreStep.newBuilder().setBegin(plan));
            unused = target.apply(
                    firstGroup().getGroup(), RestoreStep.newBuilder().setLoad(batch));
        }

        var _ = restore(backup, progress -> {});

        assertHasAllKeys();
        assertThat(settings()).doesNotContainKey(LIMIT);
    }

    private void abandon() throws IOException {
        ClusterRestore.abandon(cluster.address("n1"), Login.NONE, name -> {});
    }

    @Test
    void batchCannotOverwriteTheMetadataOfAGroup() throws Exception {
        cluster = TestCluster.started(1, directory);
        RestoreBatch.Builder batch = RestoreBatch.newBuilder()
                .setSource("extension")
                .addEntries(Entry.newBuilder().setKey(ByteString.copyFrom(new byte[] {0, 'p'})));
        try (RestoreTarget target = new RestoreTarget(cluster.address("n1"), Login.NONE)) {
            String group = firstGroup().getGroup();
            var _ = target.apply(
                    group,
                    RestoreStep.newBuilder().setBegin(RestorePlan.newBuilder().setRevision(1)));

            assertThatThrownBy(
                            () -> target.apply(group, RestoreStep.newBuilder().setLoad(batch)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void recoveryOfTwoOldNodesReachesAShardedClusterThroughABackup() throws Exception {
        List<Path> survivors = List.of(old.resolve("cluster/n1"), old.resolve("cluster/n2"));
        String manifest = Recovery.from(survivors, directory.resolve("scratch"), TestCluster.options())
                .backUp(backups(directory));
        StoredBackup recovered = StoredBackup.find(Path.of(manifest), RealDisk.instance());
        cluster = sharded(directory.resolve("cluster"), 3);

        assertThat(restore(recovered, progress -> {}).keys()).isEqualTo(KEYS);

        assertHasAllKeys();
        assertThat(settings()).containsKey(LIMIT);
        assertThat(recovered.check(directory, TestCluster.options()).entries()).isEqualTo(KEYS);
    }

    private static TestCluster sharded(Path directory, int shards) throws Exception {
        TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
        cluster.add("n4");
        shard(cluster, shards);
        return cluster;
    }

    private static void shard(TestCluster cluster, int shards) throws Exception {
        Eventually.isTrue(() -> {
            try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
                return leader.balance(shards).getEven();
            } catch (IOException noLeaderNow) {
                return false;
            }
        });
    }

    private void interruptRestore() {
        assertThatThrownBy(() -> restore(backup, progress -> {
                    if (progress.keys() >= KEYS / 2) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
    }

    private ClusterRestore.Result restore(StoredBackup from, Consumer<ClusterRestore.Progress> listener)
            throws IOException {
        return new ClusterRestore(from, ByteString.EMPTY, scratch(), TestCluster.options())
                .into(cluster.address("n1"), Login.NONE, listener);
    }

    private ClusterRestore.Result withPrefix(String prefix) throws IOException {
        return new ClusterRestore(backup, ByteString.copyFromUtf8(prefix), scratch(), TestCluster.options())
                .into(cluster.address("n1"), Login.NONE, progress -> {});
    }

    private Path scratch() throws IOException {
        return Files.createTempDirectory(directory, "scratch");
    }

    private void assertHasAllKeys() throws IOException {
        int count = 0;
        try (KvClient client = cluster.client();
                Cursor cursor = client.scan(KeyRange.all())) {
            for (; cursor.next(); count++) {
                assertThat(cursor.key()).isEqualTo(key(count));
                assertThat(cursor.value()).isEqualTo(value(count));
            }
        }
        assertThat(count).isEqualTo(KEYS);
    }

    private GroupStatus firstGroup() throws Exception {
        return cluster.node(cluster.leader()).status().getGroups(0);
    }

    private Map<String, ByteString> settings() throws Exception {
        try (NodeClient node = new NodeClient(cluster.address(cluster.leader()))) {
            return new SettingsClient(node).all();
        }
    }

    private static void set(TestCluster cluster, String name, String value) throws IOException {
        try (NodeClient node = new NodeClient(cluster.address("n1"))) {
            new SettingsClient(node).change(name, before -> ByteString.copyFromUtf8(value));
        }
    }

    private static Found get(TestCluster cluster, byte[] key) throws Exception {
        Request.Builder get = Request.newBuilder().setGet(Get.newBuilder().setKey(ByteString.copyFrom(key)));
        return Eventually.present(
                        () -> Optional.of(ask(cluster.address("n1"), get)).filter(Reply::hasFound))
                .getFound();
    }

    /** Retries as a client does, because shards still move to their preferred leaders after the balance has ended. */
    private static Reply askBetweenElections(String address, Request.Builder request) throws Exception {
        return Eventually.present(() -> Optional.of(ask(address, request))
                .filter(reply -> !reply.getFailure().getMessage().contains("electing a leader")));
    }

    private static Reply ask(String address, Request.Builder request) throws Exception {
        try (StoreConnection connection = StoreConnection.open(address)) {
            return connection.ask(request.build()).get();
        }
    }

    private static BackupDirectory backups(Path parent) {
        return new BackupDirectory(parent.resolve("backups"), RealDisk.instance());
    }

    private static byte[] key(int number) {
        return ("k" + Integer.toString(100_000 + number).substring(1)).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        return (number + " ").repeat(200).getBytes(UTF_8);
    }
}
