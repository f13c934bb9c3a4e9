package kvstore.production.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two of three nodes are lost. The directories are copied while the nodes run, so they are as a power cut leaves them.
 */
@Timeout(300)
@LongTest
class RecoveryIT {
    private static final int KEYS = 50;

    @TempDir
    private static Path nodes;

    @TempDir
    private Path directory;

    private static TestCluster cluster;

    /** A follower's directory, copied when half of the keys were written. */
    private static Path older;

    /** The leader's directory, which has all acknowledged writes. */
    private static Path newer;

    @BeforeAll
    static void loseNodes() throws Exception {
        cluster = TestCluster.started(3, nodes.resolve("cluster"), TestCluster.STABLE);
        older = nodes.resolve("older");
        newer = nodes.resolve("newer");
        try (KvClient client = cluster.client()) {
            write(0, KEYS / 2, client);
            copy(cluster.directoryOf(cluster.follower()), older);
            write(KEYS / 2, KEYS, client);
            copy(cluster.directoryOf(cluster.leader()), newer);
        }
    }

    private static void write(int from, int to, KvClient client) throws IOException {
        for (int i = from; i < to; i++) {
            client.put(bytes("k" + i), bytes("v" + i));
        }
    }

    private static void copy(Path from, Path to) throws Exception {
        Eventually.isTrue(() -> {
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path copy = to.resolve(from.relativize(file).toString());
                    Files.createDirectories(copy.resolveSibling(""));
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
                return true;
            } catch (NoSuchFileException | UncheckedIOException e) {
                return false; // the node has renamed or deleted a file meanwhile
            }
        });
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void everythingInTheLogOfTheNewestCopyIsThere() throws Exception {
        Recovery recovery = recovery(older, newer);

        assertThat(recovery.replicas()).extracting(recovery::isNewest).containsExactly(false, true);
        assertThat(recovery.replicas().get(1).revision()).isEqualTo(KEYS);
        assertThat(recovery.lostMembers())
                .isNotEmpty()
                .doesNotContainAnyElementsOf(recovery.replicas().stream()
                        .map(copy -> copy.node().name())
                        .toList());
        assertThat(recovery.missingSlots()).isZero();
        assertThat(recovery.replicas()).extracting(Recovery.Replica::damage).containsOnly(Optional.empty());

        Path data = directory.resolve("new");
        try (RestoredNodeBuilder next =
                RestoredNodeBuilder.begin(data, TestCluster.newMember("n1"), TestCluster.options())) {
            recovery.restore(next);
            assertThat(next.finish()).isEqualTo(KEYS);
        }
        assertThat(ClusterNode.clusterOf(data, RealDisk.instance()))
                .as("lost nodes that start again belong to another cluster")
                .isNotEqualTo(ClusterNode.clusterOf(newer, RealDisk.instance()));
        try (ClusterNode begun = ClusterNode.start(data, TestCluster.options());
                KvClient reader = TestCluster.connect(begun.address())) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(reader.get(bytes("k" + i))).as("k" + i).isEqualTo(bytes("v" + i));
            }
        }
    }

    @Test
    void damageInTheLogIsNotTakenForItsEnd() throws Exception {
        Path damaged = directory.resolve("damaged");
        copy(newer, damaged);
        Path log = recovery(damaged).replicas().get(0).log().orElseThrow();
        byte[] bytes = Files.readAllBytes(log);
        bytes[new String(bytes, ISO_8859_1).indexOf("v" + (KEYS - 1))] ^= 1;
        Files.write(log, bytes);

        Recovery.Replica found = recovery(damaged).replicas().get(0);

        assertThat(found.revision()).isLessThan(KEYS);
        assertThat(found.damage()).contains(log);
        assertThat(recovery(older, damaged).lostQuorums())
                .as("a node with a corrupt log does not start")
                .hasSize(1);
    }

    @Test
    void twoOfThreeVotersAreAQuorumAndOneIsNot() throws IOException {
        assertThat(recovery(older, newer).lostQuorums()).isEmpty();
        assertThat(recovery(newer).lostQuorums())
                .containsExactly(new Recovery.LostQuorum(
                        Optional.empty(), 3, recovery(newer).lostMembers()));
    }

    @Test
    void aGroupWhoseDataHaveNotArrivedIsNoCopy() throws Exception {
        Path receiver = directory.resolve("receiver");
        copy(newer, receiver);
        Path group = Files.createDirectory(receiver.resolve(UUID.randomUUID().toString()));
        Files.copy(receiver.resolve("NODE"), group.resolve("NODE"));

        Recovery recovery = recovery(receiver);

        assertThat(recovery.replicas()).extracting(recovery::isNewest).containsExactly(true, false);
    }

    @Test
    void aLookChangesNothing() throws Exception {
        Map<String, String> before = contentsOf(newer);

        assertThat(recovery(newer).replicas()).hasSize(1);

        assertThat(contentsOf(newer)).isEqualTo(before);
        assertThat(directory).isEmptyDirectory();
    }

    private static Map<String, String> contentsOf(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                String content =
                        Files.isDirectory(file) ? "" : Files.size(file) + " " + Files.getLastModifiedTime(file);
                contents.put(file.toString(), content);
            }
        }
        return contents;
    }

    @Test
    void aNodeThatRunsIsRefused() throws Exception {
        Path runs = cluster.directoryOf("n1");

        assertThatThrownBy(() -> recovery(runs))
                .hasMessageContaining("runs, in process")
                .hasMessageContaining("stop it first");
    }

    @Test
    void aDirectoryWithoutANodeIsRefused() {
        assertThatThrownBy(() -> recovery(directory)).hasMessageContaining("there is no node of a cluster");
    }

    private Recovery recovery(Path... left) throws IOException {
        return Recovery.from(List.of(left), directory, TestCluster.options());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
