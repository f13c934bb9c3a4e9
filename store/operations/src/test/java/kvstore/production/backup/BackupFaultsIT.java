package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.FailingDisk;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backup locations with renamed manifests, corrupt files, and backups of a second cluster. */
@LongTest
@Timeout(300)
class BackupFaultsIT {
    @TempDir
    private static Path nodes;

    @TempDir
    private Path directory;

    private static SmallCluster first;
    private static SmallCluster second;

    @BeforeAll
    static void start() throws Exception {
        first = SmallCluster.start(nodes.resolve("first"));
        second = SmallCluster.start(nodes.resolve("second"));
    }

    @AfterAll
    static void stop() throws IOException {
        first.close();
        second.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void aRenamedBackupSurvivesPruningAndRestoresByName(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            place.rename(backUp(place), "before-upgrade");
            Map<String, String> saved = first.contents();
            first.put("key", "changed");

            first.backUp(place.target(), 1);

            assertThat(restore(place.select("before-upgrade").only())).isEqualTo(saved);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void nothingIsPrunedWhileAPossibleManifestIsUnreadable(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            String name = backUp(place);
            byte[] manifest = place.read(name);
            String text = new String(manifest, ISO_8859_1);
            List<String> files = place.list("files/");
            place.delete(name);
            for (Map.Entry<String, byte[]> suspect : Map.of(
                            "no-header",
                            text.substring(20).getBytes(ISO_8859_1),
                            "truncated",
                            Arrays.copyOf(manifest, 5),
                            "zeroed",
                            new byte[manifest.length],
                            "edited.txt",
                            text.replace("\n", "\r\n").getBytes(UTF_16),
                            "newer-format",
                            text.replace("format 1", "format 2").getBytes(ISO_8859_1),
                            "overwritten.backup",
                            "other text".getBytes(ISO_8859_1),
                            "saved.gz",
                            new byte[] {0x1f, (byte) 0x8b, 8})
                    .entrySet()) {
                place.write(suspect.getKey(), suspect.getValue());
                first.put("key", suspect.getKey());

                BackupRun.Result result = first.backUp(place.target(), 1);

                assertThat(result.warnings())
                        .anyMatch(warning -> warning.contains("not pruned") && warning.contains(suspect.getKey()));
                assertThat(place.list("files/")).as(suspect.getKey()).containsAll(files);
                place.delete(suspect.getKey());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void unrelatedFilesDoNotPreventPruning(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            backUp(place);
            place.write("README.txt", "nightly backups of the shop".getBytes(ISO_8859_1));
            place.write("cron.lock", new byte[0]);

            assertThat(first.backUp(place.target(), 1).removed()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void aNewClusterIsNotRestoredFromAGuessBetweenTwoClusters(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            String ofFirst = backUp(place);
            BackupRun.Result ofSecond = second.backUp(place.target(), BackupRun.KEEP_ALL);

            assertThat(ofSecond.warnings()).singleElement().asString().contains("backups of another cluster");
            assertThatThrownBy(() -> place.select("").only())
                    .hasMessageContainingAll("2 clusters", ofFirst, ofSecond.name());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void aCorruptNewestManifestIsNotSkippedByARestore(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            String older = backUp(place);
            String newest = backUp(place);
            place.write(newest, Arrays.copyOf(place.read(newest), 100));

            assertThatThrownBy(() -> place.select("").only())
                    .hasMessageContainingAll(newest, "may be the newest backup", older);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void aCorruptManifestDoesNotBlockLaterBackups(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            String corrupt = backUp(place);
            place.write(corrupt, Arrays.copyOf(place.read(corrupt), 100));

            BackupRun.Result next = first.backUp(place.target(), BackupRun.KEEP_ALL);

            assertThat(next.warnings()).singleElement().asString().contains(corrupt);
            assertThat(restore(place.select("").only())).isEqualTo(first.contents());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void theNextBackupReplacesTruncatedFiles(String kind) throws Exception {
        try (BackupLocation place = BackupLocation.of(kind, directory)) {
            backUp(place);
            for (String file : place.list("files/")) {
                byte[] content = place.read("files/" + file);
                place.write("files/" + file, Arrays.copyOf(content, content.length / 2));
            }

            first.backUp(place.target(), BackupRun.KEEP_ALL);

            assertThat(restore(place.select("").only())).isEqualTo(first.contents());
        }
    }

    @Test
    void aRestoreThatIsKilledAtAnyPointCanBeRerun() throws Exception {
        try (BackupLocation place = BackupLocation.of("directory", directory)) {
            StoredBackup backup = place.select(backUp(place)).only();
            for (int operations = 0; ; operations++) {
                Path data = directory.resolve("killed-" + operations);
                FailingDisk disk = new FailingDisk();
                disk.allow(operations);
                try {
                    SmallCluster.restore(backup, data, TestCluster.options().withDisk(disk.disk()));
                } catch (IOException killed) {
                    assertThat(killed).hasStackTraceContaining("the process has ended");
                }
                if (ClusterNode.isNode(data, RealDisk.instance())) {
                    assertThat(operations).as("kills").isPositive();
                    return;
                }

                assertThat(SmallCluster.restore(backup, data, TestCluster.options()))
                        .as("killed after %s operations", operations)
                        .isEqualTo(first.contents());
                assertThat(RealDisk.instance().list(data))
                        .as("NODE, its copy and one group")
                        .hasSize(3);
            }
        }
    }

    @Test
    void aRunningRestoreIsNotTakenForAnInterruptedOne() throws Exception {
        Path data = directory.resolve("new");
        try (RestoredNodeBuilder running =
                RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), TestCluster.options())) {
            assertThatThrownBy(
                            () -> RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), TestCluster.options()))
                    .hasMessageContaining("another restore or recovery is writing to");

            assertThat(running.finish()).isZero();
        }
    }

    private static String backUp(BackupLocation place) throws IOException {
        first.put("key", "original");
        return first.backUp(place.target(), BackupRun.KEEP_ALL).name();
    }

    private Map<String, String> restore(StoredBackup backup) throws IOException {
        return SmallCluster.restore(backup, directory.resolve("restored"), TestCluster.options());
    }
}
