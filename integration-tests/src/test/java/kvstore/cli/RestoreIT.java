package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv restore --into-empty} with real nodes and TLS, and with more data than the command's heap holds. */
@LongTest
@Timeout(900)
class RestoreIT {
    private static final int PORTS = 210;
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 1_000;
    private static final String SMALL_HEAP = "-Xmx64m -XX:TieredStopAtLevel=1";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    @AfterEach
    void stop() throws IOException, InterruptedException {
        for (String name : new String[] {"old", "new"}) {
            cluster(name).stop(cluster(name).nodes());
        }
    }

    @Test
    void restoreSurvivesAKilledCommandAndAKilledLeader() throws Exception {
        String old = start("old", 2);
        fill(old);
        succeed("users", "add", "shop", "--write", "k", "--data", "old");
        succeed("backup", "backups", "--data", "old");
        succeed("cluster", "stop", "--data", "old");
        String address = start("new", 5);
        String[] restore = {"restore", "backups", "--into-empty", "--connect", address, "--certs", "new/certs/admin"};

        startUntilProgress(restore).destroyForcibly().waitFor();

        KvProcess.Ended status = new KvProcess(directory).kv("cluster", "status", "--json", "--data", "new");
        assertThat(status.status()).isEqualTo(4);
        assertThat(status.out()).contains("\"restoring_backup\"");
        assertThat(status.err()).contains("serves no clients until the restore");

        Process resumed = startUntilProgress(restore);
        cluster("new").kill(cluster("new").node("leader"));

        assertThat(resumed.isAlive())
                .as("the leader was killed during the restore")
                .isTrue();
        assertThat(resumed.waitFor())
                .as(() -> String.join("\n", resumed.errorReader().lines().toList()))
                .isZero();
        succeed("cluster", "start", "--data", "new");
        assertHasAllKeys(address);
        assertThat(succeed("users", "list", "--data", "new")).contains("shop");
        assertThat(Files.readString(cluster("new").node("n1").log()))
                .as("the audit log has neither batches nor keys")
                .doesNotContain(": load", "k" + KEYS);
        succeed("cluster", "check", "--data", "new");
        assertThat(new KvProcess(directory).kv(restore).status())
                .as("a repeated restore")
                .isZero();
    }

    @Test
    void localClusterForARestoreServesNoClientUntilItIsFilled() throws Exception {
        succeed("cluster", "start", "1", "--port", Integer.toString(FreePorts.firstOf(PORTS)), "--data", "old");
        succeed("put", "city", "Oslo", "--connect", cluster("old").node("n1").address());
        succeed("backup", "backups", "--data", "old");
        KvProcess.Ended existing = new KvProcess(directory).kv("cluster", "start", "--for-restore", "--data", "old");
        assertThat(existing.status()).isEqualTo(2);
        assertThat(existing.err()).contains("already existed");
        succeed("cluster", "stop", "--data", "old");
        int port = FreePorts.firstOf(PORTS);
        String address = "127.0.0.1:" + port;

        String started =
                succeed("cluster", "start", "--for-restore", "--port", Integer.toString(port), "--data", "new");

        assertThat(started)
                .contains("restore DIR --into-empty --connect " + address)
                .doesNotContain("ready");
        assertThat(new KvProcess(directory)
                        .kv("put", "city", "Rome", "--connect", address)
                        .err())
                .contains("being restored");
        succeed("restore", "backups", "--into-empty", "--connect", address);
        assertThat(succeed("get", "city", "--connect", address)).contains("Oslo");
        assertThat(succeed("cluster", "start", "--for-restore", "--data", "new"))
                .contains("ready");
        succeed("cluster", "check", "--data", "new");
    }

    /** Starts a sharded cluster, and returns the address of a node. */
    private String start(String name, int shards) throws IOException, InterruptedException {
        int port = FreePorts.firstOf(PORTS);
        succeed("cluster", "start", "4", "--secure", "--port", Integer.toString(port), "--data", name);
        succeed("cluster", "balance", "--shards", Integer.toString(shards), "--data", name);
        return "127.0.0.1:" + port;
    }

    private Process startUntilProgress(String... arguments) throws IOException {
        Process process =
                new KvProcess(directory).variable("KV_JAVA_OPTS", SMALL_HEAP).start(arguments);
        BufferedReader errors = process.errorReader();
        StringBuilder printed = new StringBuilder();
        while (printed.indexOf("so far") < 0) {
            String line = errors.readLine();
            assertThat(line).as("%s", printed).isNotNull();
            printed.append(line).append('\n');
        }
        return process;
    }

    private void fill(String address) throws IOException {
        try (KvClient client = KvClient.connect(address, cluster("old").login(), TIMEOUT)) {
            for (int first = 0; first < KEYS; first += 1_000) {
                WriteBatch batch = new WriteBatch();
                for (int i = first; i < first + 1_000; i++) {
                    batch.put(key(i), value(i));
                }
                client.write(batch);
            }
        }
    }

    private void assertHasAllKeys(String address) throws IOException {
        int count = 0;
        try (KvClient client = KvClient.connect(address, cluster("new").login(), TIMEOUT);
                Cursor cursor = client.scan(KeyRange.all())) {
            for (; cursor.next(); count++) {
                assertThat(Arrays.equals(cursor.key(), key(count)) && Arrays.equals(cursor.value(), value(count)))
                        .as("key %d", count)
                        .isTrue();
            }
        }
        assertThat(count).isEqualTo(KEYS);
    }

    private static byte[] key(int number) {
        return ("k" + (KEYS + number)).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }

    private LocalCluster cluster(String name) {
        return new LocalCluster(directory.resolve(name), NodeProcesses.ofThisProgram());
    }

    private String succeed(String... arguments) throws IOException, InterruptedException {
        KvProcess.Ended ended = new KvProcess(directory).kv(arguments);
        assertThat(ended.status())
                .as("%s: %s", Arrays.toString(arguments), ended.err())
                .isZero();
        return ended.out();
    }
}
