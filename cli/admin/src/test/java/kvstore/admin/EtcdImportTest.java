package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.BulkLoader;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.snapshot.SnapshotWriter;
import kvstore.etcd.v3.KeyValue;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv etcd import} with a snapshot file. */
class EtcdImportTest {
    @TempDir
    Path directory;

    private final Run run = new Run(Path.of("unused"));

    /** Writes a snapshot with one key. */
    private Path snapshot(int valueBytes) throws IOException {
        Path file = directory.resolve("etcd.db");
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        try (KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/source"), options);
                OutputStream out = Files.newOutputStream(file)) {
            BulkLoader loader = new BulkLoader(store);
            loader.add(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("city"))
                    .setValue(ByteString.copyFrom(new byte[valueBytes]))
                    .setCreateRevision(2)
                    .setModRevision(2)
                    .setVersion(1)
                    .build());
            var _ = loader.finish(7);
            new SnapshotWriter(new MvccKeys(store, Budget.UNLIMITED)).writeTo(out);
        }
        return file;
    }

    private int importFrom(Path file) {
        return run.kv(
                "etcd",
                "import",
                file.toString(),
                "--data",
                directory.resolve("n1").toString(),
                "--address",
                "127.0.0.1:7401");
    }

    @Test
    void snapshotBecomesTheFirstNode() throws IOException {
        assertThat(importFrom(snapshot(1))).as(run.errors()).isZero();

        assertThat(run.output() + run.errors()).contains("revision 7 (keys: 1, leases: 0)");
        assertThat(directory.resolve("n1/NODE")).exists();
    }

    @Test
    @LongTest
    void importedNodeServesItsKeysAsAService() throws Exception {
        InstalledMachine machine = new InstalledMachine(directory.resolve("machine"));
        String data = "--data=" + machine.file("var/lib/kvstore");
        int etcdPort = machine.port() + 2;
        assertThat(run.kv("etcd", "import", snapshot(1).toString(), data, "--address", machine.address()))
                .isZero();

        try {
            assertThat(machine.setUp("new", "--etcd-port=" + etcdPort))
                    .as(machine.run().errors())
                    .isZero();

            URLConnection range = URI.create("http://127.0.0.1:" + etcdPort + "/v3/kv/range")
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            range.setDoOutput(true);
            range.getOutputStream().write("{\"key\": \"Y2l0eQ==\"}".getBytes(StandardCharsets.UTF_8));
            try (InputStream response = range.getInputStream()) {
                assertThat(response).asString(StandardCharsets.UTF_8).contains("Y2l0eQ==");
            }
        } finally {
            machine.kill();
        }
    }

    @Test
    void keyBeyondTheDefaultRequestSizeIsImportedWithAWarning() throws IOException {
        assertThat(importFrom(snapshot(1_800_000))).isZero();

        assertThat(run.errors()).contains("warning", "'city'", "kv cluster set etcd-request-size");
    }

    @Test
    void truncatedSnapshotLeavesNoDirectory() throws IOException {
        Path file = snapshot(1);
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 20_000));

        assertThat(importFrom(file)).isNotZero();

        assertThat(run.errors()).contains(file + " is corrupt or truncated");
        assertThat(directory.resolve("n1")).doesNotExist();
    }

    @Test
    void missingFileIsNotTakenForAnEndpoint() {
        assertThat(importFrom(directory.resolve("typo.db"))).isNotZero();

        assertThat(run.errors()).contains("typo.db is neither a regular file nor an endpoint");
    }
}
