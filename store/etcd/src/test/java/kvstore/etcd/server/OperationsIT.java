package kvstore.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.keepAlive;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.txn;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.InitialRevision;
import kvstore.cluster.state.RestoredData;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.BulkLoader;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.AlarmRequest;
import kvstore.etcd.v3.AlarmResponse;
import kvstore.etcd.v3.MoveLeaderRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.io.RealDisk;
import kvstore.net.Login;
import kvstore.net.link.Encryption;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.BackupRun;
import kvstore.production.backup.ClusterRestore;
import kvstore.production.backup.StoredBackup;
import kvstore.production.recovery.Recovery;
import kvstore.production.settings.SettingsClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The etcd key space under the operations of a cluster. */
@LongTest
class OperationsIT {
    @TempDir
    Path directory;

    private static void fill(EtcdClient client) {
        client.call(
                grant(1, 600),
                put("a", "1"),
                put("a", "2"),
                put("b", "1").setLease(1),
                put("gone", "1"),
                delete("gone"));
    }

    private static void balance(EtcdCluster cluster) throws Exception {
        Eventually.isTrue(() -> {
            try (NodeClient admin = cluster.admin()) {
                return admin.balance().getEven();
            } catch (IOException noLeaderNow) {
                return false;
            }
        });
    }

    private RestoredNodeBuilder beginNext() throws IOException {
        return RestoredNodeBuilder.begin(
                directory.resolve("next/n1"), TestCluster.newMember("n1"), TestCluster.options());
    }

    private void assertOlderReleasesRefuseNext() {
        assertThat(directory.resolve("next/n1/NODE")).content().containsPattern("^kvstore node format [78]");
    }

    /** Checks the cluster that continues one that {@link #fill} has filled. */
    private void assertContinues(RangeResponse before) throws Exception {
        assertOlderReleasesRefuseNext();
        try (EtcdCluster next = EtcdCluster.continued(directory.resolve("next"));
                WatchClient watches = next.leader().client().watches()) {
            EtcdClient client = next.leader().client();
            RangeResponse after = client.range(all());
            assertThat(after.getKvsList()).isEqualTo(before.getKvsList());
            assertThat(after.getHeader().getRevision())
                    .isGreaterThan(before.getHeader().getRevision() + RestoredData.DISTANCE)
                    .as("Lua's cjson prints 14 digits")
                    .isLessThan(100_000_000_000_000L);

            long id = watches.create(
                            watch("a").setStartRevision(before.getHeader().getRevision() + 1))
                    .getWatchId();
            assertThat(watches.awaitCancellation(id).getCompactRevision())
                    .as("an old watch must not resume")
                    .isEqualTo(after.getHeader().getRevision());

            client.call(revoke(1), put("a", "3"));
            assertThat(describe(client.range(all()))).containsExactly("a=3");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoreIntoARunningClusterServesTheKeysAndLeasesOnlyOnceItIsComplete(boolean enabledBefore) throws Exception {
        Path backups = directory.resolve("backups");
        RangeResponse before;
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory.resolve("old"))) {
            fill(cluster.leader().client());
            before = cluster.leader().client().range(all());
            var _ = BackupRun.run(
                    cluster.leader().node().address(),
                    new BackupDirectory(backups, RealDisk.instance()),
                    1,
                    TestCluster.options());
        }
        ClusterRestore restore = new ClusterRestore(
                StoredBackup.find(backups, RealDisk.instance()), ByteString.EMPTY, directory, TestCluster.options());
        try (EtcdCluster next =
                new EtcdCluster(directory.resolve("next"), Encryption.NONE, TestCluster.FAST).create(1)) {
            EtcdClient client = (enabledBefore ? next.enable() : next).leader().client();
            String address = next.leader().node().address();
            assertThatThrownBy(() -> restore.into(address, Login.NONE, progress -> {
                        throw new CancellationException();
                    }))
                    .isInstanceOf(CancellationException.class);
            assertThatThrownBy(() -> client.range(all())).hasMessageContaining("being restored");
            assertThat(next.leader().node().control().notReady()).isPresent();
            long stopgap = InitialRevision.shortAbove(0, Instant.now());

            assertThat(restore.into(address, Login.NONE, progress -> {}).keys()).isEqualTo(2);

            RangeResponse after = client.range(all());
            assertThat(after.getKvsList()).isEqualTo(before.getKvsList());
            assertThat(after.getHeader().getRevision()).isGreaterThan(stopgap);
            client.call(revoke(1), put("a", "3"));
            assertThat(describe(client.range(all()))).containsExactly("a=3");
        }
    }

    @Test
    void committedRestoreThatFinishesByItselfContinuesAtTheRevisionOfThatTime() throws Exception {
        BackupDirectory backups = new BackupDirectory(directory.resolve("backups"), RealDisk.instance());
        RangeResponse before;
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory.resolve("old"))) {
            fill(cluster.leader().client());
            before = cluster.leader().client().range(all());
            var _ = BackupRun.run(cluster.leader().node().address(), backups, 1, TestCluster.options());
        }
        StoredBackup backup = StoredBackup.find(directory.resolve("backups"), RealDisk.instance());
        try (EtcdCluster next = EtcdCluster.enabled(1, directory.resolve("next"));
                NodeClient admin = next.admin()) {
            assertThatThrownBy(() -> new ClusterRestore(backup, ByteString.EMPTY, directory, TestCluster.options())
                            .into(admin.address(), Login.NONE, progress -> {
                                if (progress.shardsRead() == progress.shards()) {
                                    throw new CancellationException();
                                }
                            }))
                    .isInstanceOf(CancellationException.class);
            GroupStatus group = next.leader().node().status().getGroups(0);
            RestoreRequest.Builder commit = RestoreRequest.newBuilder().setGroup(group.getGroup());
            commit.getStepBuilder().setId(group.getRestore().getPlan().getId()).getCommitBuilder();
            long stopgap = InitialRevision.shortAbove(0, Instant.now());

            var _ = admin.restore(commit.build());

            Eventually.isTrue(() -> next.leader().node().control().notReady().isEmpty());
            assertThat(next.leader().client().range(all()).getHeader().getRevision())
                    .isGreaterThan(stopgap);
        }
        assertContinues(before);
    }

    @Test
    void restoreOfAShardedClusterKeepsKeysAndLeasesAndCancelsOldWatches() throws Exception {
        Path backups = directory.resolve("backups");
        RangeResponse before;
        try (EtcdCluster cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.FAST)
                .create(4)
                .enable()) {
            fill(cluster.leader().client());
            balance(cluster);
            before = cluster.follower().client().range(all());

            BackupRun.Result backup = BackupRun.run(
                    cluster.leader().node().address(),
                    new BackupDirectory(backups, RealDisk.instance()),
                    1,
                    TestCluster.options());

            assertThat(backup.entries())
                    .as("the keys, which no shard has a copy of")
                    .hasValue(2L);
            assertThat(backups.resolve(backup.name()))
                    .content()
                    .as("older releases must refuse it")
                    .startsWith("kvstore backup format 3");
        }
        try (RestoredNodeBuilder next = beginNext()) {
            StoredBackup.find(backups, RealDisk.instance())
                    .restore(next, KeyRange.all(), directory, TestCluster.options());
            assertThat(next.finish()).isEqualTo(2);
        }

        assertContinues(before);
    }

    @Test
    void olderReleasesRefuseAnImportBeforeItsFirstStart() throws Exception {
        try (RestoredNodeBuilder next = beginNext()) {
            assertThat(new BulkLoader(next.enableExtension()).finish(2)).isZero();
            assertThat(next.finish()).isZero();
        }

        assertOlderReleasesRefuseNext();
    }

    /** Otherwise the revisions would go back when a later backup is restored after this one. */
    @Test
    void backupFromBeforeTheFirstWriteIsAlsoRestoredWithShortRevisions() throws Exception {
        assertRestoresNoKeysAndAShortRevision(client -> {}, KeyRange.all());
    }

    @Test
    void restoreOfAPrefixOmitsTheKeysButDoesNotReissueRevisions() throws Exception {
        assertRestoresNoKeysAndAShortRevision(OperationsIT::fill, KeyRange.prefix(new byte[] {'a'}));
    }

    private void assertRestoresNoKeysAndAShortRevision(Consumer<EtcdClient> writes, KeyRange range) throws Exception {
        Path backups = directory.resolve("backups");
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory)) {
            writes.accept(cluster.leader().client());
            var _ = BackupRun.run(
                    cluster.leader().node().address(),
                    new BackupDirectory(backups, RealDisk.instance()),
                    1,
                    TestCluster.options());
        }
        try (RestoredNodeBuilder next = beginNext()) {
            StoredBackup.find(backups, RealDisk.instance()).restore(next, range, directory, TestCluster.options());
            assertThat(next.finish()).isZero();
        }

        try (EtcdCluster next = EtcdCluster.continued(directory.resolve("next"))) {
            assertThat(next.leader().client().range(all()).getHeader().getRevision())
                    .isBetween(RestoredData.DISTANCE, 100_000_000_000_000L);
        }
    }

    @Test
    void recoveryFromOneNodeKeepsTheKeys() throws Exception {
        RangeResponse before;
        try (EtcdCluster cluster = EtcdCluster.enabled(3, directory)) {
            fill(cluster.leader().client());
            before = cluster.node("n2").client().range(all());
        }
        try (RestoredNodeBuilder next = beginNext()) {
            Recovery.from(List.of(directory.resolve("n2")), directory, TestCluster.options())
                    .restore(next);
            assertThat(next.finish()).isEqualTo(2);
        }

        assertContinues(before);
    }

    @Test
    void fullDisksRejectPutsButNotDeletionsOrRenewals() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory)) {
            EtcdClient client = cluster.leader().client();
            fill(client);

            cluster.fillDisks();
            Eventually.isTrue(() -> ((AlarmResponse) client.call(AlarmRequest.newBuilder())).getAlarmsCount() == 1);

            assertThatThrownBy(() -> client.call(txn(put("a", "3")))).hasMessageContaining("database space exceeded");
            client.call(delete("a"), keepAlive(1), compact(3));
            assertThat(describe(client.range(all()))).containsExactly("b=1");
        }
    }

    @Test
    void watchSurvivesWhenItsNodeInstallsASnapshot() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(3, directory);
                WatchClient watches = cluster.follower().client().watches()) {
            EtcdCluster.Running lagging = cluster.follower();
            EtcdClient leader = cluster.leader().client();
            long id = watches.create(watch("p/")).getWatchId();
            cluster.isolate(lagging, true);
            int puts = 0;
            for (; puts < 200; puts++) {
                leader.call(put("p/" + puts, "x"), put("ballast", "x".repeat(1 << 20)));
            }
            Eventually.isTrue(
                    () -> cluster.leader().node().status().getGroups(0).getDurable() > 300);

            cluster.isolate(lagging, false);

            assertThat(watches.await(id, puts))
                    .extracting(event -> event.getKv().getKey().toStringUtf8())
                    .isEqualTo(IntStream.range(0, puts).mapToObj(i -> "p/" + i).toList());
            try (Stream<Path> files = Files.walk(directory, 4)) {
                assertThat(files)
                        .as("a second store, which a snapshot has created")
                        .anyMatch(file -> file.endsWith("state-2"));
            }
        }
    }

    @Test
    void leaderAndOneFollowerOfFiveVotersServeNoLinearizableRead() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(5, directory)) {
            EtcdCluster.Running follower = cluster.follower();
            follower.client().call(put("a", "1"), get("a"));

            cluster.partition(List.of(cluster.leader(), follower));

            assertThat(follower.node().control().extension().readBarrier()).failsWithin(Duration.ofSeconds(2));
        }
    }

    @Test
    void streamThatRequiresALeaderEndsOnAPartitionedNode() throws Exception {
        try (EtcdCluster cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.FAST)
                        .create(3)
                        .enable();
                WatchClient watches = cluster.follower()
                        .client()
                        .withHeader("hasleader", "true")
                        .watches()) {
            long id = watches.create(watch("a")).getWatchId();

            cluster.isolate(cluster.follower(), true);

            assertThatThrownBy(() -> watches.await(id, 1)).hasMessageContaining("etcdserver: no leader");
        }
    }

    @Test
    void streamThatRequiresALeaderCanStartOnlyShortlyAfterItsLoss() throws Exception {
        try (EtcdCluster cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.FAST)
                .create(3)
                .enable()) {
            EtcdCluster.Running follower = cluster.follower();
            EtcdClient client = follower.client().withHeader("hasleader", "true");
            follower.client().call(get("a"));
            Eventually.isTrue(follower.node().control()::hasRecentSettings);

            cluster.isolate(follower, true);
            Eventually.isTrue(
                    () -> follower.node().control().extension().leader().isEmpty());

            try (WatchClient watches = client.watches()) {
                assertThat(watches.create(watch("a")).getCanceled()).isFalse();
            }
            assertThatThrownBy(() -> client.call(get("a").setSerializable(true)))
                    .as("a unary call has no grace period")
                    .hasMessageContaining("etcdserver: no leader");
            Eventually.isTrue(() -> !follower.node().control().hasRecentSettings());
            try (WatchClient late = client.watches()) {
                assertThatThrownBy(() -> late.create(watch("a"))).hasMessageContaining("etcdserver: no leader");
            }
        }
    }

    @Test
    void leaderTransfersLeadershipToTheRequestedMember() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(3, directory)) {
            EtcdClient leader = cluster.leader().client();
            EtcdCluster.Running next = cluster.follower();
            MoveLeaderRequest.Builder request = MoveLeaderRequest.newBuilder()
                    .setTargetID(next.client().range(all()).getHeader().getMemberId());
            assertThatThrownBy(() -> next.client().call(request)).hasMessageEndingWith("not leader");
            assertThatThrownBy(() -> leader.call(request.clone().setTargetID(1)))
                    .hasMessageEndingWith("bad leader transferee");

            leader.call(request);

            assertThat(cluster.leader()).isEqualTo(next);
        }
    }

    @Test
    void formatFourUpgradesItselfOnceAllNodesHaveReported() throws Exception {
        try (EtcdCluster cluster =
                        new EtcdCluster(directory, Encryption.NONE, TestCluster.STABLE).createInFormatFour();
                NodeClient admin = cluster.admin()) {
            SettingsClient settings = new SettingsClient(admin);
            EtcdClient client = cluster.leader().client();
            fill(client);
            RangeResponse before = client.range(all());
            settings.enableEtcd();
            assertThat(settings.hasUpgradedEtcd()).isFalse();

            cluster.start("n3");

            Eventually.isTrue(settings::hasUpgradedEtcd);
            assertThat(client.range(all()).getKvsList()).isEqualTo(before.getKvsList());
        }
    }

    @Test
    void historyOlderThanTheRetentionIsCompacted() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory);
                NodeClient admin = cluster.admin()) {
            EtcdClient client = cluster.leader().client();
            fill(client);

            new SettingsClient(admin)
                    .change(HistoryRetention.SETTING, before -> HistoryRetention.toSetting(Duration.ofMillis(100)));

            Eventually.isTrue(() -> cluster.leader()
                            .node()
                            .control()
                            .extension()
                            .read(store -> new MvccKeys(store, Budget.UNLIMITED).compactRevision())
                    == 6);
            assertThatThrownBy(() -> client.range(all().setRevision(5))).hasMessageContaining("has been compacted");
        }
    }

    @Test
    void metricsCountRequestsAndConnections() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory)) {
            EtcdCluster.Running node = cluster.leader();
            node.client().call(put("a", "1"), get("a"), get("a"));

            URI page = URI.create("http://" + node.supervision().serveHttp(node.node(), 0) + "/metrics");
            try (InputStream text = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                assertThat(text)
                        .asString(UTF_8)
                        .contains(
                                "kvstore_request_duration_seconds_count{operation=\"write\",protocol=\"etcd\"} 1",
                                "kvstore_connections{protocol=\"etcd\"} 1");
            }
        }
    }
}
