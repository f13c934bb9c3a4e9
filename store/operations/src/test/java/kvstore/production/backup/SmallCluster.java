package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.GroupCursor;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;

/** A one-node cluster with text keys and values, to be backed up and restored. */
record SmallCluster(TestCluster nodes, KvClient client) implements Closeable {
    static SmallCluster start(Path directory) throws Exception {
        TestCluster nodes = TestCluster.started(1, directory);
        return new SmallCluster(nodes, nodes.client());
    }

    UUID id() {
        return UUID.fromString(nodes.node("n1").status().getCluster());
    }

    void put(String key, String value) throws IOException {
        client.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    void delete(String key) throws IOException {
        client.delete(key.getBytes(UTF_8));
    }

    Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Cursor cursor = client.scan(KeyRange.all())) {
            while (cursor.next()) {
                contents.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        return contents;
    }

    BackupRun.Result backUp(BackupTarget target, int keep) throws IOException {
        return BackupRun.run(nodes.address("n1"), target, keep, TestCluster.options());
    }

    /** Restores a backup as the first node of a new cluster, and returns that node's data. */
    static Map<String, String> restore(StoredBackup backup, Path data, StoreOptions options) throws IOException {
        try (RestoredNodeBuilder next = RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), options)) {
            backup.restore(next, KeyRange.all(), data.resolveSibling("scratch"), TestCluster.options());
            next.finish();
        }
        Path group = data.resolve(NodeIdentity.read(data, RealDisk.instance()).group() + "/data");
        Map<String, String> contents = new TreeMap<>();
        try (GroupStore store = GroupStore.open(
                        new StateDirectories(group, RealDisk.instance()).current(), TestCluster.options());
                GroupSnapshot snapshot = store.snapshot();
                GroupCursor cursor = snapshot.scan(KeyRange.all())) {
            while (cursor.next()) {
                contents.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        return contents;
    }

    @Override
    public void close() throws IOException {
        try (nodes) {
            client.close();
        }
    }
}
