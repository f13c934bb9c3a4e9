package kvstore.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.InitialRevision;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.link.Encryption;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.BackupRun;
import kvstore.production.backup.ClusterRestore;
import kvstore.production.backup.StoredBackup;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A random search over restores that are interrupted, resumed, abandoned, run twice at once, or raced by clients. A
 * restore must either be refused, or end with exactly its backup and every acknowledged write, at higher versions.
 */
@LongTest
@Timeout(7_200)
class RestoreSearchIT {
    private static final int TRIALS = 4;
    private static final int KEYS = 1_500;
    private static final long LEASE = 7;

    @TempDir
    private Path directory;

    private final List<StoredBackup> backups = new ArrayList<>();

    /** What follows an interruption. */
    private enum Next {
        RESUME,
        RESTART_A_NODE,
        ABANDON,
        RUN_TWICE
    }

    @Test
    void restoreIsRefusedOrCompleteWhateverInterruptsIt() throws Exception {
        backUp();
        boolean isTimed = Setting.MINUTES.text().isPresent();
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Setting.MINUTES.number(1));
        long first =
                isTimed && Setting.SEED.text().isEmpty() ? new SplittableRandom().nextInt(1 << 30) : Setting.seed();
        for (long seed = first; isTimed ? System.nanoTime() - end < 0 : seed < first + TRIALS; seed++) {
            Trial trial = new Trial(seed);
            try {
                trial.run();
                System.out.println("passed with seed " + seed + ": " + trial.story);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(
                        "-D" + Setting.SEED.property() + "=" + seed + " fails after " + trial.story, e);
            }
        }
    }

    /** Makes two backups without a common key. Each has an etcd key with the lease. */
    private void backUp() throws Exception {
        for (int number = 0; number < 2; number++) {
            Path target = directory.resolve("backups" + number);
            try (EtcdCluster old = EtcdCluster.enabled(1, directory.resolve("old" + number));
                    KvClient client = TestCluster.connect(addressesOf(old))) {
                WriteBatch batch = new WriteBatch();
                keysOf(number).forEach(key -> batch.put(key.getBytes(UTF_8), new byte[1_000]));
                client.write(batch);
                old.leader()
                        .client()
                        .call(grant(LEASE, 3_600), put("backup" + number, "1").setLease(LEASE));
                var _ = BackupRun.run(
                        addressesOf(old), new BackupDirectory(target, RealDisk.instance()), 1, TestCluster.options());
            }
            backups.add(StoredBackup.find(target, RealDisk.instance()));
        }
    }

    private static Set<String> keysOf(int backup) {
        Set<String> keys = new TreeSet<>();
        for (int i = 0; i < KEYS; i++) {
            keys.add(backup + ":" + i);
        }
        return keys;
    }

    private static String addressesOf(EtcdCluster cluster) {
        return cluster.nodes().stream().map(one -> one.node().address()).collect(Collectors.joining(","));
    }

    private final class Trial {
        private final SplittableRandom random;
        private final Path home;
        private final List<String> story = new ArrayList<>();
        private int backup;
        private Instant lastStart = Instant.now();

        Trial(long seed) {
            this.random = new SplittableRandom(seed);
            this.home = directory.resolve("trial" + seed);
        }

        void run() throws Exception {
            try (EtcdCluster cluster = start()) {
                boolean hasLease = random.nextInt(5) == 0 && grantsLease(cluster);
                String address = cluster.leader().node().address();
                CompletableFuture<Boolean> raced = CompletableFuture.supplyAsync(
                        () -> writes(address),
                        CompletableFuture.delayedExecutor(random.nextInt(3_000), TimeUnit.MILLISECONDS));
                boolean isRestored = restoreWithInterruptions(cluster);
                boolean isAcknowledged = raced.get();
                story.add((isRestored ? "restored" : "refused") + (isAcknowledged ? ", client acknowledged" : ""));

                assertThat(isRestored && hasLease).as("restored over a lease").isFalse();
                Set<String> expected = isRestored ? keysOf(backup) : new TreeSet<>();
                Set<String> found = keysIn(cluster);
                boolean hasWrite = found.remove("raced");
                assertThat(hasWrite || !isAcknowledged)
                        .as("the acknowledged write survives")
                        .isTrue();
                assertThat(isRestored || hasLease || hasWrite)
                        .as("a refusal has a reason")
                        .isTrue();
                assertThat(found).isEqualTo(expected);
                if (isRestored) {
                    assertVersionsAreNew(cluster);
                }
            }
        }

        private EtcdCluster start() throws Exception {
            int size = List.of(0, 1, 3, 4).get(random.nextInt(4));
            story.add(size == 0 ? "one waiting node" : size + " nodes");
            if (size == 0) {
                RestoredNodeBuilder.awaitingRestore(
                        home.resolve("n1"), TestCluster.newMember("n1"), TestCluster.options());
                return EtcdCluster.continued(home).enable();
            }
            EtcdCluster cluster = new EtcdCluster(home, Encryption.NONE, TestCluster.STABLE)
                    .create(size)
                    .enable();
            Eventually.isTrue(() -> {
                try (NodeClient admin = cluster.admin()) {
                    return size < 4 || admin.balance(2).getEven();
                } catch (IOException noLeaderNow) {
                    return false;
                }
            });
            return cluster;
        }

        private boolean grantsLease(EtcdCluster cluster) throws Exception {
            if (cluster.leader().node().control().extension().isRestoring()) {
                return false;
            }
            story.add("a client grants the lease");
            cluster.leader().client().call(grant(LEASE, 3_600));
            return true;
        }

        /** Sends one put, and returns whether it was acknowledged. */
        private boolean writes(String address) {
            Request.Builder request = Request.newBuilder();
            request.getWriteBuilder().addChangesBuilder().setKey(ByteString.copyFromUtf8("raced"));
            try (StoreConnection connection = StoreConnection.open(address)) {
                return connection.ask(request.build()).get().hasWritten();
            } catch (ExecutionException nodeRestarts) {
                return false;
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        /** Returns false if the restore is refused. */
        private boolean restoreWithInterruptions(EtcdCluster cluster) throws Exception {
            for (int left = random.nextInt(4); ; left--) {
                AtomicInteger batches = new AtomicInteger(left > 0 ? 1 + random.nextInt(5) : Integer.MAX_VALUE);
                try {
                    restore(cluster, progress -> {
                        if (batches.decrementAndGet() <= 0) {
                            throw new CancellationException();
                        }
                    });
                    return true;
                } catch (CancellationException interrupted) {
                    continueAfterInterruption(cluster);
                } catch (IllegalArgumentException refused) {
                    assertThat(refused).hasMessageContaining("has or had keys");
                    return false;
                }
            }
        }

        private void continueAfterInterruption(EtcdCluster cluster) throws Exception {
            Next next = List.of(Next.values()).get(random.nextInt(Next.values().length));
            story.add("interrupted, " + next);
            switch (next) {
                case RESUME -> {}
                case RESTART_A_NODE -> {
                    String name = "n" + (1 + random.nextInt(cluster.nodes().size()));
                    cluster.stop(name);
                    cluster.start(name);
                }
                case ABANDON -> {
                    ClusterRestore.abandon(addressesOf(cluster), Login.NONE, name -> {});
                    backup = 1 - backup;
                }
                case RUN_TWICE -> {
                    CompletableFuture<Void> other = CompletableFuture.runAsync(() -> restoreUnlessOvertaken(cluster));
                    restoreUnlessOvertaken(cluster);
                    other.get();
                }
            }
        }

        private void restoreUnlessOvertaken(EtcdCluster cluster) {
            try {
                restore(cluster, progress -> {});
            } catch (IllegalArgumentException overtaken) {
                assertThat(overtaken).hasMessageContaining("another 'kv restore'");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void restore(EtcdCluster cluster, Consumer<ClusterRestore.Progress> listener) throws IOException {
            Instant started = Instant.now();
            Path scratch = Files.createTempDirectory(home, "scratch");
            ClusterRestore.Result result = new ClusterRestore(
                            backups.get(backup), ByteString.EMPTY, scratch, TestCluster.options())
                    .into(addressesOf(cluster), Login.NONE, listener);
            synchronized (this) {
                lastStart = result.wasComplete() ? lastStart : started;
            }
        }

        private Set<String> keysIn(EtcdCluster cluster) throws IOException {
            Set<String> keys = new TreeSet<>();
            try (KvClient client = TestCluster.connect(addressesOf(cluster));
                    Cursor cursor = client.scan(KeyRange.all())) {
                while (cursor.next()) {
                    keys.add(new String(cursor.key(), UTF_8));
                }
            }
            return keys;
        }

        /** Compares with what another cluster could have issued until the last run of the restore started. */
        private void assertVersionsAreNew(EtcdCluster cluster) throws Exception {
            Request.Builder get = Request.newBuilder();
            get.getGetBuilder().setKey(ByteString.copyFromUtf8(backup + ":0"));
            Reply found = Eventually.present(() -> {
                try (StoreConnection connection =
                        StoreConnection.open(cluster.leader().node().address())) {
                    return Optional.of(connection.ask(get.build()).get()).filter(Reply::hasFound);
                }
            });
            assertThat(found.getFound().getVersion()).isGreaterThanOrEqualTo(new InitialRevision(lastStart).get());
            var keys = cluster.leader().client().range(all());
            assertThat(describe(keys)).containsExactly("backup" + backup + "=1");
            assertThat(keys.getHeader().getRevision()).isGreaterThanOrEqualTo(InitialRevision.shortAbove(0, lastStart));
        }
    }
}
