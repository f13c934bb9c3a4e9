package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.BulkLoader;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.snapshot.SnapshotReader;
import kvstore.etcd.snapshot.SnapshotWriter;
import kvstore.etcd.v3.KeyValue;
import kvstore.io.RealDisk;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot file of the etcd API that is over twice as large as the heap. */
@LongTest
@Timeout(900)
class LargeSnapshotIT {
    private static final int KEYS = 200_000;

    @TempDir
    Path directory;

    @Test
    void importAndSaveNeedLessMemoryThanTheFile() throws Exception {
        String etcdctl = Programs.etcd("etcdctl");
        writeSnapshot(directory.resolve("large.db"));
        KvProcess smallHeap = new KvProcess(directory).variable("KV_JAVA_OPTS", "-Xmx128m -XX:TieredStopAtLevel=1");

        try (EtcdNodes nodes = EtcdNodes.unstarted(smallHeap)) {
            nodes.kv("etcd", "import", "large.db", "--data", "cluster/n1", "--address", nodes.address());
            nodes.start("cluster");
            Programs.run(
                    directory, etcdctl, "--endpoints=" + nodes.endpoints("").get(0), "snapshot", "save", "saved.db");
        }

        assertThat(Files.size(directory.resolve("saved.db"))).isGreaterThan(256 << 20);
        try (SnapshotReader saved = SnapshotReader.open(directory.resolve("saved.db"), RealDisk.instance())) {
            assertThat(saved.keyCount()).isEqualTo(KEYS);
        }
    }

    /** All keys have been updated, so the import must remember them, which takes several scans. */
    private void writeSnapshot(Path file) throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.NONE).withMemtableBytes(8 << 20);
        try (KeyValueStore store = StorageEngine.named("leveled").open(directory.resolve("source"), options);
                OutputStream out = Files.newOutputStream(file)) {
            BulkLoader loader = new BulkLoader(store);
            for (int i = 0; i < KEYS; i++) {
                loader.add(KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/registry/secrets/" + i))
                        .setValue(ByteString.copyFrom(new byte[i < 250 ? 1 << 20 : 100]))
                        .setCreateRevision(2)
                        .setModRevision(3L + i)
                        .setVersion(2)
                        .build());
            }
            var _ = loader.finish(3L + KEYS);
            new SnapshotWriter(new MvccKeys(store, Budget.UNLIMITED)).writeTo(out);
        }
    }
}
