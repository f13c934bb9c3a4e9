package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv backup} and {@code kv restore} with two one-node clusters. */
@Timeout(300)
@LongTest
class BackupCommandsIT {
    @TempDir
    private static Path nodes;

    @TempDir
    private Path directory;

    private static Node production;
    private static Node staging;

    /** A node that does not listen at its advertised address, as if it were reached through a forwarded port. */
    private record Node(ClusterNode node, String reachedAt) {
        static Node start(Path data) throws IOException {
            Member self = Member.newBuilder()
                    .setId("n1-" + UUID.randomUUID().toString().substring(0, 6))
                    .setAddress("127.0.0.1:" + FreePorts.one())
                    .setLogAddress("127.0.0.1:" + FreePorts.one())
                    .build();
            String reachedAt = "127.0.0.1:" + FreePorts.firstOf(BindAddress.LOG_PORT_DISTANCE + 1);
            ClusterNode.create(data, UUID.randomUUID(), UUID.randomUUID(), self, List.of(self), RealDisk.instance());
            NodeOptions options =
                    new NodeOptions(StoreOptions.defaults(), Optional.of(BindAddress.parse(reachedAt)), List.of());
            return new Node(ClusterNode.start(data, options), reachedAt);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        production = Node.start(nodes.resolve("production"));
        staging = Node.start(nodes.resolve("staging"));
    }

    @AfterAll
    static void stop() throws IOException {
        production.node().close();
        staging.node().close();
    }

    @Test
    void restoreTakesTheRunningClustersOwnBackupAlthoughAnotherIsNewer() {
        backUp(production, "real");
        backUp(staging, "test");
        succeed(production, "delete", "price");

        succeed(production, "restore", backups());

        assertThat(succeed(production, "get", "price").output()).contains("real");
    }

    @Test
    void restoreOfAllDeletedKeysAsksOnATerminal() {
        backUp(production, "real");
        succeed(production, "delete", "price");
        Run run = run().terminals(new Terminals(true, true, true, true)).input("n\n");

        assertThat(run.kv("restore", backups(), "--connect", production.reachedAt()))
                .isEqualTo(ExitStatus.USAGE);

        assertThat(run.errors()).contains("every key that was deleted since the backup returns");
        assertThat(run().kv("get", "price", "--connect", production.reachedAt()))
                .isEqualTo(ExitStatus.NOT_FOUND);
    }

    @Test
    void restoreRejectsALocationWithBackupsOfAnotherClusterOnly() {
        backUp(staging, "test");
        Run run = run();

        assertThat(run.kv("restore", backups(), "--connect", production.reachedAt()))
                .isEqualTo(ExitStatus.USAGE);

        assertThat(run.errors()).contains("has no backup of cluster", "--into-empty", "name its manifest");
    }

    @Test
    void restoreAcceptsAnotherClustersManifestByNameAndReportsIt() throws IOException {
        backUp(staging, "test");
        String manifest = RealDisk.instance().list(Path.of(backups())).get(0);

        Run restored = succeed(production, "restore", backups() + "/" + manifest);

        assertThat(restored.errors()).contains("a backup of another cluster");
    }

    @Test
    void checkReadsTheNewestBackupOfEachCluster() {
        backUp(production, "real");
        backUp(staging, "test");
        Run run = run();

        assertThat(run.kv("backup", "check", backups())).as(run::errors).isZero();

        assertThat(run.output().lines()).hasSize(2);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theNextCommandDeletesWhatAKilledOneLeftInTmpdir() throws IOException {
        backUp(production, "real");
        Path temporary = directory.resolve("tmp");
        Path left = Files.createDirectories(temporary.resolve("kv-scratch-1"));
        Files.createFile(left.resolve("owner"));
        Files.writeString(left.resolve("arriving"), "part of a table");
        Run run = run().variable("TMPDIR", temporary.toString());

        assertThat(run.kv("backup", "check", backups())).as(run::errors).isZero();

        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anUnusableTmpdirIsNamed() {
        Run run = run().variable("TMPDIR", directory.resolve("missing").toString());

        assertThat(run.kv("backup", "check", backups())).isNotZero();

        assertThat(run.errors()).contains("missing; set TMPDIR to a writable directory");
    }

    private void backUp(Node node, String price) {
        succeed(node, "put", "price", price);
        succeed(node, "backup", backups());
    }

    private Run succeed(Node node, String... arguments) {
        Run run = run().variable("KV_CONNECT", node.reachedAt());
        assertThat(run.kv(arguments)).as(run::errors).isZero();
        return run;
    }

    private Run run() {
        return new Run(directory.resolve("unused"));
    }

    private String backups() {
        return directory.resolve("backups").toString();
    }
}
