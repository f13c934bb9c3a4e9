package kvstore.production.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.BackupRun;
import kvstore.production.backup.StoredBackup;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backup and recovery of a sharded cluster. */
@LongTest
@Timeout(600)
class DividedRecoveryIT {
    private static final int KEYS = 300;

    @TempDir
    private Path directory;

    @Test
    void allGroupsComeBack() throws Exception {
        BackupDirectory backups = new BackupDirectory(directory.resolve("backups"), RealDisk.instance());
        try (TestCluster cluster = TestCluster.started(3, directory.resolve("cluster"))) {
            cluster.add("n4");
            try (KvClient client = cluster.client()) {
                fill(client);
                cluster.balance();
                client.put(bytes("k0"), bytes("new"));
            }
            BackupRun.Result taken =
                    BackupRun.run(cluster.address("n1"), backups, BackupRun.KEEP_ALL, TestCluster.options());
            assertThat(taken.entries()).contains((long) KEYS);
        }
        Path backedUp = directory.resolve("backed-up");
        try (RestoredNodeBuilder next = begin(backedUp)) {
            StoredBackup.find(directory.resolve("backups"), RealDisk.instance())
                    .restore(next, KeyRange.all(), directory.resolve("scratch"), TestCluster.options());
            assertThat(next.finish()).isEqualTo(KEYS);
        }
        requireAll(backedUp);

        List<Path> left = Stream.of("n1", "n2")
                .map(name -> directory.resolve("cluster").resolve(name))
                .toList();
        Recovery recovery = Recovery.from(left, directory.resolve("scratch"), TestCluster.options());
        assertThat(recovery.missingSlots())
                .as("each of three copies is on one of four nodes")
                .isZero();
        assertThat(recovery.lostQuorums())
                .as("n1 and n2 are two of the first group's three voters, but not of every shard's")
                .isNotEmpty()
                .allSatisfy(lost -> {
                    assertThat(lost.shard()).isPresent();
                    assertThat(lost.missing()).containsExactly("n3", "n4");
                });
        Path recovered = directory.resolve("recovered");
        try (RestoredNodeBuilder next = begin(recovered)) {
            recovery.restore(next);
            assertThat(next.finish()).isEqualTo(KEYS);
        }
        requireAll(recovered);
    }

    @Test
    void everyShardTakesItsCheckpointBeforeAnyIsTransferred() throws Exception {
        Path backups = directory.resolve("backups");
        try (TestCluster cluster = TestCluster.started(3, directory.resolve("cluster"))) {
            cluster.add("n4");
            try (KvClient client = cluster.client()) {
                fill(client);
                cluster.balance();
                client.put(bytes("k0"), bytes("new"));
                AtomicBoolean overwritten = new AtomicBoolean();
                Disk overwritingAtFirstFile = (Disk) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                            if (method.getName().equals("create")
                                    && ((Path) arguments[0]).endsWith("arriving")
                                    && !overwritten.getAndSet(true)) {
                                for (int i = 0; i < KEYS; i++) {
                                    client.put(bytes("k" + i), bytes("written during the transfer"));
                                }
                            }
                            return method.invoke(RealDisk.instance(), arguments);
                        });

                BackupRun.run(
                        cluster.address("n1"),
                        new BackupDirectory(backups, overwritingAtFirstFile),
                        BackupRun.KEEP_ALL,
                        TestCluster.options());

                assertThat(overwritten).isTrue();
            }
        }
        Path restored = directory.resolve("restored");
        try (RestoredNodeBuilder next = begin(restored)) {
            StoredBackup.find(backups, RealDisk.instance())
                    .restore(next, KeyRange.all(), directory.resolve("scratch"), TestCluster.options());
            next.finish();
        }
        requireAll(restored);
    }

    private static RestoredNodeBuilder begin(Path data) throws IOException {
        return RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), TestCluster.options());
    }

    private static void fill(KvClient client) throws IOException {
        WriteBatch entries = new WriteBatch();
        for (int i = 0; i < KEYS; i++) {
            entries.put(bytes("k" + i), bytes("v" + i));
        }
        client.write(entries);
    }

    private static void requireAll(Path data) throws IOException {
        try (ClusterNode begun = ClusterNode.start(data, TestCluster.options());
                KvClient reader = TestCluster.connect(begun.address())) {
            assertThat(reader.get(bytes("k0"))).isEqualTo(bytes("new"));
            for (int i = 1; i < KEYS; i++) {
                assertThat(reader.get(bytes("k" + i))).as("k" + i).isEqualTo(bytes("v" + i));
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
