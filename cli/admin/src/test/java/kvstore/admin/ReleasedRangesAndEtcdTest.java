package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.cli.Run;
import kvstore.cluster.node.StoppedNode;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.CountCache;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.RangeQuery;
import kvstore.etcd.v3.RangeRequest;
import kvstore.io.RealDisk;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens data that commit ffe21a13 wrote: stores that were killed with one range deletion in a table and one in the log,
 * a cluster node with a committed transaction and etcd keys, and that node's backup. Never regenerate the archive.
 */
class ReleasedRangesAndEtcdTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemtableBytes(1 << 20);
    private static final byte[] SESSION = "session".getBytes(UTF_8);

    /** Each with its create revision, mod revision, version and lease. */
    private static final List<String> ETCD_KEYS = List.of(
            "k1=again 2 7 2 0",
            "k3=v3 4 4 1 0",
            "k4=v4 5 5 1 0",
            "k5=v5 6 6 1 0",
            "leased=x 9 9 1 2628195763076052094");

    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedDataTest.unpack("released-ffe21a13.zip", directory);
    }

    @ParameterizedTest
    @CsvSource({"map, map", "lsm, lsm", "leveled, leveled", "leveled, leveled-ttl"})
    void deletedRangesStayDeleted(String engine, String name) throws IOException {
        try (KeyValueStore store = StorageEngine.named(engine).openReadOnly(directory.resolve(name), OPTIONS)) {
            assertContents(store, name);
        }
        try (KeyValueStore store = StorageEngine.named(engine).open(directory.resolve(name), OPTIONS)) {
            assertContents(store, name);
            if (engine.equals("leveled")) {
                store.compact(KeyRange.all());
                assertContents(store, name);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void recoveredStoreDetectsConflicts(String engine) throws IOException {
        try (KeyValueStore store = StorageEngine.named(engine).open(directory.resolve(engine), OPTIONS);
                StoreTransaction transaction = store.beginTransaction()) {
            assertThat(transaction.get(SESSION)).isNull();
            store.put(SESSION, new byte[1]);
            transaction.put(SESSION, new byte[2]);

            assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
        }
    }

    @Test
    void nodeKeepsItsCommittedTransaction() throws IOException {
        try (StoppedNode.Data node = openNode("etcd/n1");
                Snapshot snapshot = node.store().snapshot()) {
            assertThat(snapshot.get("b".getBytes(UTF_8))).asString(UTF_8).isEqualTo("2");
        }
    }

    @Test
    void nodeKeepsItsEtcdKeysAndTheirHistory() throws IOException {
        try (StoppedNode.Data node = openNode("etcd/n1")) {
            assertThat(node.damage()).isEmpty();
            assertThat(etcdKeys(node, 0)).isEqualTo(ETCD_KEYS);
            assertThat(etcdKeys(node, 6))
                    .containsExactly(
                            "k1=v1 2 2 1 0", "k2=v2 3 3 1 0", "k3=v3 4 4 1 0", "k4=v4 5 5 1 0", "k5=v5 6 6 1 0");
        }
    }

    @Test
    void backupRestoresTheEtcdKeys() throws IOException {
        Run run = new Run(directory.resolve("unused"));
        String backups = directory.resolve("etcd-backups").toString();
        String restored = directory.resolve("restored").toString();

        assertThat(run.kv("restore", backups, "--data", restored))
                .as(run::errors)
                .isZero();

        try (StoppedNode.Data node = openNode("restored")) {
            assertThat(etcdKeys(node, 0)).isEqualTo(ETCD_KEYS);
        }
    }

    private static void assertContents(KeyValueStore store, String name) throws IOException {
        NavigableMap<Long, String> expected = new TreeMap<>();
        for (long row = 0; row < 3000; row++) {
            expected.put(row, "value " + row);
        }
        expected.subMap(100L, 200L).clear();
        expected.subMap(1000L, 2000L).clear();
        expected.put(1500L, "value 7");
        Map<Long, String> rows = StoreMap.of(store, KeySpace.named("rows"), Codec.longs(), Codec.strings());

        assertThat(rows).isEqualTo(expected);
        assertThat(store.get(SESSION)).isEqualTo(name.endsWith("ttl") ? SESSION : null);
    }

    private StoppedNode.Data openNode(String name) throws IOException {
        StoppedNode node = StoppedNode.in(directory.resolve(name), RealDisk.instance());
        Path scratch = Files.createDirectory(directory.resolve("scratch"));
        return node.open(node.firstGroup(), scratch, OPTIONS, (store, placement) -> {});
    }

    static List<String> etcdKeys(StoppedNode.Data node, long revision) throws IOException {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(KeySpan.ALL.key())
                .setRangeEnd(KeySpan.ALL.end())
                .setRevision(revision)
                .build();
        try (Snapshot snapshot = node.store().everything()) {
            var keys = new kvstore.etcd.mvcc.MvccKeys(snapshot, Budget.UNLIMITED);
            return RangeQuery.run(keys, all, new CountCache()).getKvsList().stream()
                    .map(pair -> "%s=%s %s %s %s %s"
                            .formatted(
                                    pair.getKey().toStringUtf8(),
                                    pair.getValue().toStringUtf8(),
                                    pair.getCreateRevision(),
                                    pair.getModRevision(),
                                    pair.getVersion(),
                                    pair.getLease()))
                    .toList();
        }
    }
}
