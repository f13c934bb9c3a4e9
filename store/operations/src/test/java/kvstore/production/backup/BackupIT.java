package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.FailingDisk;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.RestoredData;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.ClusterEntry;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Online backup and restore of a three-node cluster. */
@Timeout(300)
class BackupIT {
    private static final int LARGE = 100_000;
    private static final int CHANGES_MORE = 7;

    @TempDir
    private static Path nodes;

    @TempDir
    private Path directory;

    private static TestCluster cluster;
    private static KvClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.started(3, nodes);
        client = cluster.client();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        cluster.close();
    }

    @Test
    void everyWriteThatWasAcknowledgedBeforeItBeganIsInIt() throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> write(acknowledged, enough));
        Eventually.isTrue(() -> acknowledged.get() > 20);

        int before = acknowledged.get();
        backUp(BackupRun.KEEP_ALL);
        enough.set(true);
        writer.get();

        try (ClusterNode restored = restore();
                KvClient reader = TestCluster.connect(restored.address())) {
            for (int i = 0; i < before; i++) {
                assertThat(reader.get(bytes("w" + i))).as("w" + i).isEqualTo(bytes("" + i));
            }
        }
    }

    private static void write(AtomicInteger acknowledged, AtomicBoolean enough) {
        try {
            while (!enough.get()) {
                client.put(bytes("w" + acknowledged.get()), bytes("" + acknowledged.get()));
                acknowledged.incrementAndGet();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theNextOneFetchesOnlyWhatIsNew() throws Exception {
        client.put(bytes("large"), random(LARGE));
        assertThat(backUp(BackupRun.KEEP_ALL).newBytes()).isGreaterThan(LARGE);

        BackupRun.Result next = Eventually.present(
                () -> { // retry, because a node may compact its tables at any time
                    client.put(bytes("small"), bytes("1"));
                    return Optional.of(backUp(BackupRun.KEEP_ALL)).filter(done -> done.newBytes() < LARGE / 2);
                });

        assertThat(next.bytes()).isGreaterThan(LARGE);
        assertThat(check().entries()).isEqualTo(next.entries().orElseThrow());
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    @Test
    @LongTest
    void numbersOfARestoredClusterAreFarAboveTheOldOnes() throws Exception {
        client.put(bytes("version"), bytes("1"));
        long before = client.getEntry(bytes("version")).version();
        backUp(BackupRun.KEEP_ALL);

        try (ClusterNode restored = restore();
                KvClient reader = TestCluster.connect(restored.address())) {
            long restoredVersion = reader.getEntry(bytes("version")).version();
            assertThat(restoredVersion).isBetween(before + RestoredData.DISTANCE, 1L << 53);
            assertThat(reader.update(new Update()
                                    .ifVersion(bytes("version"), before)
                                    .delete(bytes("version")))
                            .isDone())
                    .as("a condition on an old version")
                    .isFalse();
            reader.put(bytes("version"), bytes("2"));
            assertThat(reader.getEntry(bytes("version")).version()).isEqualTo(restoredVersion + 1);
        }
    }

    @Test
    @LongTest
    void whatWasLeftOfATimeToLiveIsStillLeft() throws Exception {
        client.update(new Update().put(bytes("session"), bytes("1"), Duration.ofHours(1)));
        client.update(new Update().put(bytes("moment"), bytes("1"), Duration.ofMillis(1)));
        Eventually.isTrue(() -> client.get(bytes("moment")) == null);
        backUp(BackupRun.KEEP_ALL);

        try (ClusterNode restored = restore();
                KvClient reader = TestCluster.connect(restored.address())) {
            ClusterEntry session = reader.getEntry(bytes("session"));
            assertThat(session.timeToLive().orElseThrow())
                    .isLessThanOrEqualTo(Duration.ofHours(1))
                    .isGreaterThan(Duration.ofMinutes(30));
            assertThat(reader.get(bytes("moment"))).isNull();
        }
    }

    @Test
    @GateTest
    void missingEntriesComeBackAndOthersStayAsTheyAre() throws Exception {
        client.write(new WriteBatch()
                .put(bytes("shop:1"), bytes("old"))
                .put(bytes("shop:2"), bytes("old"))
                .put(bytes("other:1"), bytes("old")));
        backUp(BackupRun.KEEP_ALL);
        client.delete(bytes("shop:1"));
        client.delete(bytes("other:1"));
        client.put(bytes("shop:2"), bytes("new"));

        MissingEntries.Result result = find().restore(
                        client, KeyRange.prefix(bytes("shop:")), directory.resolve("scratch"), TestCluster.options());

        assertThat(result).isEqualTo(new MissingEntries.Result(1, 1, 0));
        assertThat(client.get(bytes("shop:1"))).isEqualTo(bytes("old"));
        assertThat(client.get(bytes("shop:2"))).isEqualTo(bytes("new"));
        assertThat(client.get(bytes("other:1"))).as("without the prefix").isNull();
    }

    @Test
    @GateTest
    void missingKeysAgeWithTheirBackupEvenIfItIsRenamed() throws Exception {
        backUpAndDeleteKeysWithTtls();
        Path manifest = backups().path().resolve(find().name());
        Files.move(manifest, manifest.resolveSibling("before-upgrade"));

        MissingEntries.Result result = restoreMissing(
                StoredBackup.find(manifest.resolveSibling("before-upgrade"), RealDisk.instance()), Duration.ofHours(2));

        assertThat(result).isEqualTo(new MissingEntries.Result(2, 0, 1));
        assertThat(client.get(bytes("ttl:hour"))).isNull();
        assertThat(client.getEntry(bytes("ttl:day")).timeToLive().orElseThrow())
                .isBetween(Duration.ofHours(21), Duration.ofHours(22));
    }

    @Test
    @GateTest
    void manifestWithoutATimeIsDatedByItsNameOrRestoresNoKeyWithATtl() throws Exception {
        backUpAndDeleteKeysWithTtls();
        Path named = backups().path().resolve(find().name());
        Backup backup = Backup.read(named, RealDisk.instance());
        Files.write(named, new Backup(backup.cluster(), "0.7.0", backup.groups()).encode());
        Path renamed = Files.copy(named, named.resolveSibling("before-upgrade"));

        assertThatThrownBy(() -> restoreMissing(StoredBackup.find(renamed, RealDisk.instance()), Duration.ofHours(2)))
                .hasMessageContaining("1 keys were restored, but not 2 with a TTL");
        assertThat(restoreMissing(StoredBackup.find(named, RealDisk.instance()), Duration.ofHours(2)))
                .isEqualTo(new MissingEntries.Result(1, 1, 1));
    }

    private void backUpAndDeleteKeysWithTtls() throws IOException {
        client.put(bytes("ttl:hour"), bytes("1"), Duration.ofHours(1));
        client.put(bytes("ttl:day"), bytes("1"), Duration.ofDays(1));
        client.put(bytes("ttl:none"), bytes("1"));
        backUp(BackupRun.KEEP_ALL);
        client.deleteRange(KeyRange.prefix(bytes("ttl:")));
    }

    private MissingEntries.Result restoreMissing(StoredBackup backup, Duration later) throws IOException {
        return backup.restore(
                client,
                KeyRange.prefix(bytes("ttl:")),
                directory.resolve("scratch"),
                TestCluster.options(),
                InstantSource.offset(InstantSource.system(), later));
    }

    @Test
    @GateTest
    void olderOnesGoWithTheFilesThatNobodyNeedsAnyMore() throws Exception {
        client.put(bytes("kept"), bytes("1"));
        backUp(BackupRun.KEEP_ALL);
        backUp(BackupRun.KEEP_ALL);
        assertThat(backUp(2).removed()).isEqualTo(1);

        BackupDirectory backups = backups();
        assertThat(backups.names()).hasSize(2);
        List<String> needed = Stream.of(backups.names().get(0), backups.names().get(1))
                .flatMap(name -> read(name).distinctFiles().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        assertThat(RealDisk.instance().list(directory.resolve("backups/files"))).isEqualTo(needed);
    }

    private Backup read(String name) {
        try {
            return backups().read(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @LongTest
    void oneThatIsCutOffAnywhereIsNotTakenForComplete() throws Exception {
        client.put(bytes("cut"), bytes("1"));
        int cutOff = 0;
        boolean done = false;
        for (int changes = 0; !done; changes += CHANGES_MORE) {
            Path target = directory.resolve("after-" + changes);
            FailingDisk disk = new FailingDisk();
            disk.allow(changes);
            try {
                BackupRun.run(
                        cluster.address("n1"),
                        new BackupDirectory(target, disk.disk()),
                        BackupRun.KEEP_ALL,
                        TestCluster.options());
                done = true;
            } catch (IOException e) {
                cutOff++;
                for (String name : new BackupDirectory(target, RealDisk.instance()).names()) {
                    assertThat(StoredBackup.find(target.resolve(name), RealDisk.instance())
                                    .check(directory.resolve("scratch"), TestCluster.options())
                                    .entries())
                            .as("it was complete after %s changes", changes)
                            .isPositive();
                }
            }
        }
        assertThat(cutOff).isPositive();
    }

    @Test
    @LongTest
    void anotherNodeTakesThePlaceOfOneThatIsAway() throws Exception {
        client.put(bytes("away"), bytes("1"));
        backUp(BackupRun.KEEP_ALL);
        String asked = NodeName.of(backups().read(find().name()).groups().get(0).node());

        cluster.stop(asked);
        try {
            BackupRun.run(cluster.address(cluster.leader()), backups(), BackupRun.KEEP_ALL, TestCluster.options());
        } finally {
            cluster.start(asked);
        }

        assertThat(NodeName.of(backups().read(find().name()).groups().get(0).node()))
                .isNotEqualTo(asked);
        assertThat(check().entries()).isPositive();
    }

    @Test
    void onlyTheOwnerCanReadIt() throws Exception {
        backUp(BackupRun.KEEP_ALL);

        try (Stream<Path> files = Files.walk(directory.resolve("backups"))) {
            for (Path file : files.filter(path -> !path.endsWith("LOCK")).toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("rights of %s", file)
                        .endsWith("------");
            }
        }
    }

    @Test
    void corruptSharedTableIsReportedAndNotReused() throws Exception {
        client.put(bytes("shared"), bytes("1"));
        backUp(BackupRun.KEEP_ALL);
        Path table = backups()
                .file(read(find().name())
                        .files()
                        .filter(Backup.StoredFile::isTable)
                        .findFirst()
                        .orElseThrow()
                        .sha256());
        byte[] content = Files.readAllBytes(table);
        content[content.length / 2] ^= 1;
        Files.write(table, content);

        assertThat(backUp(BackupRun.KEEP_ALL).warnings())
                .singleElement()
                .asString()
                .contains(table + " was corrupt");

        check();
    }

    @Test
    void aDamagedOrMissingFileIsNamedWithWhatToDo() throws Exception {
        client.put(bytes("damage"), bytes("1"));
        backUp(BackupRun.KEEP_ALL);
        String older = backups().names().get(0);
        client.put(bytes("damage"), bytes("2"));
        backUp(BackupRun.KEEP_ALL);
        Backup.StoredFile manifest = read(find().name()).groups().get(0).files().stream()
                .filter(file -> file.name().equals("MANIFEST"))
                .findFirst()
                .orElseThrow();
        Path file = backups().file(manifest.sha256());

        byte[] content = Files.readAllBytes(file);
        content[content.length / 2] ^= 1;
        Files.write(file, content);
        assertThatThrownBy(this::check)
                .hasMessageContaining(file + " is damaged; try another one, such as")
                .hasMessageContaining(older);
        Files.write(file, new byte[1]);
        assertThatThrownBy(this::check).hasMessageContaining(file + " is missing or has another size");
        Files.delete(file);
        assertThatThrownBy(this::check).hasMessageContaining(file + " is missing or has another size");
        assertThatThrownBy(this::restore).hasMessageContaining(file + " is missing or has another size");
        assertThat(directory.resolve("restored")).isEmptyDirectory();
        assertThat(StoredBackup.find(directory.resolve("backups").resolve(older), RealDisk.instance())
                        .check(directory.resolve("scratch"), TestCluster.options())
                        .entries())
                .isPositive();
    }

    private StoredBackup.Checked check() throws IOException {
        return find().check(directory.resolve("scratch"), TestCluster.options());
    }

    @Test
    @GateTest
    void aDirectoryWithDataIsNotOverwritten() throws Exception {
        Files.createDirectory(directory.resolve("restored"));
        Files.writeString(directory.resolve("restored/notes.txt"), "mine");
        backUp(BackupRun.KEEP_ALL);

        assertThatThrownBy(this::restore).hasMessageContaining("the directory is not empty; choose a new one");
        assertThat(directory.resolve("restored/notes.txt")).hasContent("mine");
    }

    private BackupDirectory backups() {
        return new BackupDirectory(directory.resolve("backups"), RealDisk.instance());
    }

    private BackupRun.Result backUp(int keep) throws IOException {
        return BackupRun.run(cluster.address("n1"), backups(), keep, TestCluster.options());
    }

    private StoredBackup find() throws IOException {
        return StoredBackup.find(directory.resolve("backups"), RealDisk.instance());
    }

    /** The first node of a new cluster with the data of the newest backup. */
    private ClusterNode restore() throws IOException {
        Path data = directory.resolve("restored");
        Member self = TestCluster.newMember("n1");
        try (RestoredNodeBuilder begun = RestoredNodeBuilder.begin(data, self, TestCluster.options())) {
            find().restore(begun, KeyRange.all(), directory.resolve("scratch"), TestCluster.options());
            begun.finish();
        }
        return ClusterNode.start(data, TestCluster.options());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
