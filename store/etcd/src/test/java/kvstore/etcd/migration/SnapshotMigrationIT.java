package kvstore.etcd.migration;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.op;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.etcd.snapshot.SnapshotReader;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.RealEtcd;
import kvstore.etcd.testing.SnapshotFiles;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.LeaseTimeToLiveRequest;
import kvstore.etcd.v3.LeaseTimeToLiveResponse;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.TxnRequest;
import kvstore.io.RealDisk;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshot files from a real etcd, and for one. */
@LongTest
class SnapshotMigrationIT {
    @TempDir
    Path directory;

    private void save(String url) throws IOException {
        Programs.run(directory, Programs.etcd("etcdctl"), "--endpoints=" + url, "snapshot", "save", "saved.db");
    }

    private EtcdImport.Result importSaved() throws IOException {
        try (SnapshotReader file = SnapshotReader.open(directory.resolve("saved.db"), RealDisk.instance());
                RestoredNodeBuilder cluster = RestoredNodeBuilder.begin(
                        directory.resolve("n1"), TestCluster.newMember("n1"), TestCluster.options())) {
            EtcdImport.Result result = EtcdImport.run(file, cluster, (done, total) -> {});
            var _ = cluster.finish();
            return result;
        }
    }

    private RealEtcd restoreSaved(String... options) throws Exception {
        Programs.run(directory, Programs.etcd("etcdutl"), "snapshot", "status", "saved.db"); // checks every page
        Stream<String> command =
                Stream.of(Programs.etcd("etcdutl"), "snapshot", "restore", "saved.db", "--data-dir=restored/etcd");
        Programs.run(directory, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
        return RealEtcd.start(directory.resolve("restored"));
    }

    /** Writes trees of three levels with every kind of record, and ends with a deletion. */
    private static RangeResponse fill(EtcdClient client) {
        client.call(
                grant(1, 600),
                grant(2, 300),
                put("leased", "1").setLease(2),
                put("leased", "2").setLease(1));
        client.call(put("again", "1"), put("again", "2"), delete("again"), put("again", ""), compact(3));
        for (int i = 0; i < 12; i++) {
            TxnRequest.Builder batch = txn();
            for (int j = 0; j < 100; j++) {
                batch.addSuccess(op(put("p/" + j % 10 + "/" + (j + 90 * i), "x".repeat(j % 2 == 0 ? 9_000 : j))));
            }
            client.call(batch);
        }
        client.call(put("large", "x".repeat(1_400_000)), delete("p/1/"), put("last", "1"), delete("last"));
        return client.range(all());
    }

    private static void assertSameKeysAndLeases(EtcdClient copy, RangeResponse original) {
        assertThat(copy.range(all()).getKvsList().equals(original.getKvsList())).isTrue();
        assertThat(lease(copy, 1).getKeysList()).containsExactly(bytes("leased"));
        assertThat(lease(copy, 2).getKeysList()).isEmpty();
        assertThat(lease(copy, 2).getGrantedTTL()).isEqualTo(300);
    }

    private static LeaseTimeToLiveResponse lease(EtcdClient client, long id) {
        return (LeaseTimeToLiveResponse)
                client.call(LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true));
    }

    private static long revision(EtcdClient client) {
        return client.range(get("none")).getHeader().getRevision();
    }

    private RangeResponse saveFilledCluster() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory)) {
            RangeResponse keys = fill(cluster.leader().client());
            save(cluster.leader().server().url());
            return keys;
        }
    }

    @Test
    void roundTripKeepsKeysLeasesAndRevisions() throws Exception {
        RangeResponse original;
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient client = EtcdClient.to(etcd.url())) {
            original = fill(client);
            save(etcd.url());
        }
        long revision = original.getHeader().getRevision();
        long continued;

        assertThat(importSaved()).isEqualTo(new EtcdImport.Result(original.getCount(), 2, revision, Optional.empty()));
        try (EtcdCluster cluster = EtcdCluster.continued(directory)) {
            assertSameKeysAndLeases(cluster.leader().client(), original);
            continued = revision(cluster.leader().client());
            save(cluster.leader().server().url());
        }

        try (RealEtcd etcd = restoreSaved();
                EtcdClient client = EtcdClient.to(etcd.url())) {
            assertSameKeysAndLeases(client, original);
            assertThat(revision(client)).isEqualTo(continued).isGreaterThan(revision);
        }
    }

    @Test
    void restoredEtcdReportsAFinalDeletionAndContinuesAfterIt() throws Exception {
        long revision = saveFilledCluster().getHeader().getRevision();

        try (RealEtcd etcd = restoreSaved();
                EtcdClient client = EtcdClient.to(etcd.url());
                WatchClient watches = client.watches()) {
            client.call(put("last", "2"));

            long id = watches.create(watch("last").setStartRevision(revision)).getWatchId();
            assertThat(describe(watches.await(id, 2)))
                    .containsExactly(revision + ": last deleted", (revision + 1) + ": last=2");
        }
    }

    @Test
    void restoredEtcdCanRebalanceItsTrees() throws Exception {
        RangeResponse original = saveFilledCluster();

        try (RealEtcd etcd = restoreSaved();
                EtcdClient client = EtcdClient.to(etcd.url())) {
            assertSameKeysAndLeases(client, original);
            for (int i = 0; i < 10; i++) {
                client.call(delete("p/" + i + "/"), put("again", "" + i));
                client.call(compact(revision(client)).setPhysical(true));
            }
            save(etcd.url());
        }

        Programs.run(directory, Programs.etcd("etcdutl"), "snapshot", "status", "saved.db");
        assertThat(SnapshotFiles.keys(directory.resolve("saved.db"))).hasSize(3);
    }

    @Test
    void revisionWithoutAnyKeySurvivesTheRoundTripAndABump() throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient client = EtcdClient.to(etcd.url())) {
            client.call(put("a", "1"), delete("a"), compact(3).setPhysical(true));
            save(etcd.url());
        }
        assertThat(importSaved()).isEqualTo(new EtcdImport.Result(0, 0, 3, Optional.empty()));
        long continued;
        try (EtcdCluster cluster = EtcdCluster.continued(directory)) {
            continued = revision(cluster.leader().client());
            save(cluster.leader().server().url());
        }

        try (RealEtcd etcd = restoreSaved("--bump-revision=100", "--mark-compacted")) {
            save(etcd.url());
        }

        try (SnapshotReader file = SnapshotReader.open(directory.resolve("saved.db"), RealDisk.instance())) {
            assertThat(file.revision()).isEqualTo(continued + 100);
            assertThat(file.keyCount()).isZero();
        }
    }

    @Test
    void keyBeyondTheLimitsFailsTheImportAndLeavesNothing() throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient client = EtcdClient.to(etcd.url())) {
            client.call(put("k".repeat(40_000), "1"), put("a", "1"));
            save(etcd.url());
        }

        assertThatThrownBy(this::importSaved).hasMessageContaining("the key 'kkk");
        assertThat(directory.resolve("n1")).isEmptyDirectory();
    }
}
