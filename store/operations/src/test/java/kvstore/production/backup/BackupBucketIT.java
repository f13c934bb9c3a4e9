package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.KeyRange;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.production.s3.Bucket;
import kvstore.production.s3.MockStore;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a running node in an object store. */
@Timeout(300)
@LongTest
class BackupBucketIT {
    private static final int KEYS = 40;
    private static final int VALUE_BYTES = 20_000;

    @TempDir
    private static Path nodes;

    @TempDir
    private Path directory;

    private static TestCluster cluster;
    private static KvClient client;

    private final MockStore store = new MockStore();
    private final Bucket bucket = store.bucket();

    BackupBucketIT() throws IOException {}

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.started(1, nodes);
        client = cluster.client();
        for (int i = 0; i < KEYS; i++) {
            client.put(key(i), value(i));
        }
    }

    @AfterEach
    void stopStore() {
        store.close();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        cluster.close();
    }

    @Test
    void aNewClusterHasAllEntriesAndNothingStaysOnThisMachine() throws Exception {
        backUp(BackupRun.KEEP_ALL);

        Path data = directory.resolve("restored");
        try (RestoredNodeBuilder begun =
                RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), TestCluster.options())) {
            BackupSelector.of(backups()).only().restore(begun, KeyRange.all(), scratch(), TestCluster.options());
            begun.finish();
        }

        assertThat(scratch()).isEmptyDirectory();
        try (ClusterNode restored = ClusterNode.start(data, TestCluster.options());
                KvClient reader = TestCluster.connect(restored.address())) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(reader.get(key(i))).isEqualTo(value(i));
            }
        }
    }

    @Test
    void theNextOneSendsNoOldTablesAndFetchesThemOnlyToRereadThem() throws Exception {
        long half = backUp(BackupRun.KEEP_ALL).bytes() / 2;

        Eventually.isTrue(
                () -> { // retry, because a node may compact its tables at any time
                    client.put(key(KEYS), new byte[1]);
                    return backUp(BackupRun.KEEP_ALL).newBytes() < half;
                });
        Eventually.isTrue(() -> {
            long before = store.sentBytes();
            BackupRun.Result done = BackupRun.run(
                    cluster.address("n1"), Login.NONE, backups(), BackupRun.KEEP_ALL, TestCluster.options(), false);
            return done.newBytes() < half && store.sentBytes() - before < half;
        });

        assertThat(check().entries()).isEqualTo(KEYS + 1);
    }

    @Test
    void olderOnesGoWithTheirFilesAndOtherObjectsStay() throws Exception {
        bucket.put("files/notes.txt", new byte[1]);
        backUp(BackupRun.KEEP_ALL);
        client.put(key(0), value(0));

        BackupRun.Result done = backUp(1);

        assertThat(done.removed()).isEqualTo(1);
        assertThat(bucket.list("")).containsOnlyKeys(done.name());
        assertThat(bucket.list("files/"))
                .containsKey("notes.txt")
                .hasSize(backups().read(done.name()).distinctFiles().size() + 1);
    }

    @Test
    void filesThatAreRemovedWhileABackupRunsAreSentAgain() throws Exception {
        backUp(BackupRun.KEEP_ALL);
        AtomicBoolean removed = new AtomicBoolean();
        store.fault((request, exchange) -> {
            if (request.startsWith("PUT shop/" + BucketLock.PREFIX) && !removed.getAndSet(true)) {
                for (String file : bucket.list("files/").keySet()) {
                    bucket.delete("files/" + file);
                }
            }
            return false;
        });

        backUp(BackupRun.KEEP_ALL);

        assertThat(removed).isTrue();
        assertThat(check().entries()).isGreaterThanOrEqualTo(KEYS);
    }

    @Test
    void anInterruptedBackupIsNoneAndTheNextOneUsesItsFiles() throws Exception {
        store.fault((request, exchange) ->
                request.matches("PUT .*\\.backup") && MockStore.refuse(exchange, 403, "AccessDenied"));
        assertThatThrownBy(() -> backUp(BackupRun.KEEP_ALL)).hasMessageStartingWith("the object store denies PUT");
        assertThat(bucket.list("")).as("backups and locks").isEmpty();
        List<String> left = store.keys();
        int requests = store.requests().size();

        store.fault((request, exchange) -> false);
        backUp(BackupRun.KEEP_ALL);

        assertThat(store.requests().stream().skip(requests))
                .doesNotContainAnyElementsOf(
                        left.stream().map(key -> "PUT " + key).toList());
    }

    @Test
    void aDamagedOrMissingObjectIsNamedByItsAddress() throws Exception {
        Backup.StoredFile table = backups()
                .read(backUp(BackupRun.KEEP_ALL).name())
                .files()
                .max(Comparator.comparingLong(Backup.StoredFile::size))
                .orElseThrow();
        String name = "files/" + table.sha256();

        bucket.put(name, new byte[(int) table.size()]);
        assertThatThrownBy(this::check).hasMessageContaining("s3://backups/shop/" + name + " is damaged");
        bucket.delete(name);
        assertThatThrownBy(this::check).hasMessageContaining("s3://backups/shop/" + name + " is missing");
    }

    @Test
    void theLockOfAnotherProcessHoldsUntilItExpires() throws Exception {
        BucketLock.take(bucket).renew(); // never released, as if its holder had been killed
        List<String> lock = store.keys();
        FutureTask<Boolean> waiting = new FutureTask<>(() -> {
            BucketLock.take(bucket).close();
            return true;
        });
        new Thread(waiting).start();
        Eventually.isTrue(() -> store.requests().stream()
                        .filter(request -> request.startsWith("DELETE"))
                        .count()
                >= 2);
        assertThat(waiting).isNotDone();
        assertThat(store.keys()).containsAll(lock);

        store.advance(BucketLock.EXPIRY.plusSeconds(1));

        assertThat(waiting.get()).isTrue();
        assertThat(store.keys()).isEmpty();
    }

    @Test
    void pruningWarnsOnlyIfTheBucketKeepsDeletedObjects() throws IOException {
        assertThat(backUp(1).warnings()).isEmpty();
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("x-amz-delete-marker", "true");
            return request.contains("?lifecycle") && MockStore.refuse(exchange, 404, "NoSuchLifecycleConfiguration");
        });

        assertThat(backUp(1).warnings()).singleElement().asString().contains("expires noncurrent versions");
    }

    private BackupRun.Result backUp(int keep) throws IOException {
        return BackupRun.run(cluster.address("n1"), backups(), keep, TestCluster.options());
    }

    private StoredBackup.Checked check() throws IOException {
        return BackupSelector.of(backups()).only().check(scratch(), TestCluster.options());
    }

    /** Returns a fresh instance, as each command has. */
    private BackupBucket backups() throws IOException {
        return new BackupBucket(bucket, scratch(), RealDisk.instance());
    }

    private Path scratch() throws IOException {
        return Files.createDirectories(directory.resolve("scratch"));
    }

    private static byte[] key(int number) {
        return ("k" + number).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }
}
