package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a sharded cluster whose keys, in all shards, are overwritten with increasing round numbers. */
@Timeout(600)
@LongTest
class ShardedBackupIT {
    private static final int KEYS = 40;

    @TempDir
    private Path directory;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private volatile boolean stopped;
    private TestCluster cluster;
    private KvClient client;

    @FunctionalInterface
    private interface Round {
        void write(int number) throws IOException;
    }

    @BeforeEach
    void start() throws Exception {
        cluster = TestCluster.started(3, directory.resolve("cluster"), TestCluster.STABLE);
        cluster.add("n4");
        client = cluster.client();
        writeAtomically(0);
    }

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    @Test
    void backupUnderWritesAcrossShardsRestoresOneInstant() throws Exception {
        cluster.balance();
        Future<?> writer = keepWriting(this::writeAtomically);

        for (int i = 0; i < Sample.of(2, 10); i++) {
            int before = awaitNextRound(writer);
            List<Integer> restored = restore(backUp(RealDisk.instance()));

            assertThat(restored).containsOnly(restored.get(0));
            assertThat(restored.get(0)).isGreaterThanOrEqualTo(before);
        }
        finish(writer);
    }

    @Test
    void backupDuringShardingHasNoWriteWithoutTheEarlierOnes() throws Exception {
        Future<?> writer = keepWriting(this::writeInOrder);
        Future<?> sharding = threads.submit(() -> {
            cluster.balance();
            return true;
        });
        List<Path> backups = new ArrayList<>();

        while (!sharding.isDone()) {
            backups.add(backUp(RealDisk.instance()));
        }

        sharding.get();
        finish(writer);
        for (Path backup : backups) {
            List<Integer> restored = restore(backup);
            assertThat(restored).isSortedAccordingTo(Comparator.reverseOrder());
            assertThat(restored.get(0) - restored.get(KEYS - 1)).isLessThanOrEqualTo(1);
        }
    }

    @Test
    void failedTransferRepeatsTheCheckpointsOfAllShards() throws Exception {
        cluster.balance();
        int failingFile = 20; // a checkpoint has a handful of files, so some shards have arrived by then
        AtomicInteger files = new AtomicInteger();
        Disk failingOnce = (Disk) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("create")
                            && ((Path) arguments[0]).endsWith("arriving")
                            && files.incrementAndGet() == failingFile) {
                        writeAtomically(1);
                        throw new CorruptionException(directory, 0, "a table", "garbage");
                    }
                    return method.invoke(RealDisk.instance(), arguments);
                });

        Path backup = backUp(failingOnce);

        assertThat(restore(backup)).containsOnly(1);
    }

    private void writeAtomically(int round) throws IOException {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < KEYS; i++) {
            batch.put(key(i), Integer.toString(round).getBytes(UTF_8));
        }
        client.write(batch);
    }

    private void writeInOrder(int round) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            client.put(key(i), Integer.toString(round).getBytes(UTF_8));
        }
    }

    private Future<?> keepWriting(Round round) {
        return threads.submit(() -> {
            while (!stopped) {
                round.write(acknowledged.get() + 1);
                acknowledged.incrementAndGet();
            }
            return acknowledged.get();
        });
    }

    private int awaitNextRound(Future<?> writer) throws Exception {
        int last = acknowledged.get();
        Eventually.isTrue(() -> acknowledged.get() > last || writer.isDone());
        return acknowledged.get();
    }

    private void finish(Future<?> writer) throws Exception {
        stopped = true;
        writer.get();
    }

    /** Returns the path of the manifest. */
    private Path backUp(Disk disk) throws IOException {
        Path backups = directory.resolve("backups");
        BackupRun.Result result = BackupRun.run(
                cluster.address("n1"), new BackupDirectory(backups, disk), BackupRun.KEEP_ALL, TestCluster.options());
        assertThat(result.warnings()).isEmpty();
        assertThat(result.entries()).contains((long) KEYS);
        assertThat(result.newBytes()).isLessThanOrEqualTo(result.bytes());
        return backups.resolve(result.name());
    }

    /** Returns the round number of each key in a new cluster that is restored from a backup. */
    private List<Integer> restore(Path backup) throws IOException {
        Path data = Files.createTempDirectory(directory, "restored");
        try (RestoredNodeBuilder next =
                RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), TestCluster.options())) {
            StoredBackup.find(backup, RealDisk.instance())
                    .restore(next, KeyRange.all(), directory.resolve("scratch"), TestCluster.options());
            assertThat(next.finish()).isEqualTo(KEYS);
        }
        List<Integer> rounds = new ArrayList<>();
        try (ClusterNode node = ClusterNode.start(data, TestCluster.options());
                KvClient reader = TestCluster.connect(node.address())) {
            for (int i = 0; i < KEYS; i++) {
                rounds.add(Integer.valueOf(new String(Objects.requireNonNull(reader.get(key(i))), UTF_8)));
            }
        }
        return rounds;
    }

    private static byte[] key(int number) {
        return ("k" + number).getBytes(UTF_8);
    }
}
