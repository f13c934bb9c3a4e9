package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Loss of a node's disk in clusters where the remaining nodes are no majority. */
@LongTest
@Timeout(600)
class SoleVoterRecoveryIT {
    private static final byte[] KEY = "fruit".getBytes(UTF_8);
    private static final byte[] OLD = "plum".getBytes(UTF_8);
    private static final byte[] NEW = "pear".getBytes(UTF_8);

    @TempDir
    private Path directory;

    @Test
    void survivorOfTwoNodesKeepsAllAcknowledgedWrites() throws Exception {
        try (TestCluster cluster = TestCluster.started(2, directory)) {
            try (KvClient client = cluster.client()) {
                client.put(KEY, OLD);
            }
            cluster.stopAll();

            SoleVoterRecovery.goOnWithout("n1", cluster.directoryOf("n2"), TestCluster.options());
            SoleVoterRecovery.goOnWithout("n1", cluster.directoryOf("n2"), TestCluster.options()); // as on restart
            cluster.start("n2");

            try (KvClient client = cluster.client("n2")) {
                assertThat(client.get(KEY)).isEqualTo(OLD);
                client.put(KEY, NEW);
                try (ClusterNode replaced = ClusterNode.join(
                        directory.resolve("new"),
                        TestCluster.newMember("n1"),
                        cluster.address("n2"),
                        "n1",
                        TestCluster.options())) {
                    assertThat(replaced.status().getGroups(0).getMembersList())
                            .extracting(member -> member.getId())
                            .containsExactlyInAnyOrder(
                                    replaced.status().getNode(),
                                    cluster.node("n2").status().getNode());
                    assertThat(client.get(KEY)).isEqualTo(NEW);
                }
            }
        }
    }

    @Test
    void oneOfThreeCannotRunAlone() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory)) {
            cluster.leader();
            cluster.stopAll();

            assertThatThrownBy(
                            () -> SoleVoterRecovery.goOnWithout("n1", cluster.directoryOf("n2"), TestCluster.options()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("with more, the others may have newer data: n1-");
        }
    }

    @Test
    void aNodeThatAnswersIsNotLost() throws Exception {
        try (TestCluster cluster = TestCluster.started(2, directory)) {
            cluster.stop("n2");

            assertThatThrownBy(
                            () -> SoleVoterRecovery.goOnWithout("n1", cluster.directoryOf("n2"), TestCluster.options()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("n1 is not lost: it answers at " + cluster.address("n1"));
        }
    }
}
