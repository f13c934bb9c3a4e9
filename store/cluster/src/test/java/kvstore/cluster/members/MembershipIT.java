package kvstore.cluster.members;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NumberedKeys;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Membership changes while a client writes. Each test leaves three voters. */
@Timeout(1_200)
@LongTest
class MembershipIT {
    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static KvClient client;
    private static volatile boolean enough;
    private static CompletableFuture<Integer> writer;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.started(1, directory, TestCluster.STABLE);
        client = cluster.client();
        cluster.add("n2"); // joins while the cluster has no data to transfer
        writer = CompletableFuture.supplyAsync(MembershipIT::write);
        assertThat(cluster.learners("n1")).as("two nodes").containsExactly("n2");
        cluster.add("n3");
        awaitThreeVotes();
    }

    /** Fails unless every write is acknowledged. */
    private static int write() {
        try {
            int next = 0;
            for (; !enough; next++) {
                client.put(bytes("w" + next), bytes("" + next));
            }
            return next;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    static void nothingThatWasAcknowledgedIsLost() throws Exception {
        enough = true;
        try (KvClient reader = client) {
            int written = writer.get();
            NumberedKeys.assertPresent(reader, "w", "", written);
        } finally {
            cluster.close();
        }
    }

    private static void awaitThreeVotes() throws Exception {
        Eventually.isTrue(() -> {
            GroupStatus group = cluster.node(cluster.leader()).status().getGroups(0);
            return group.getMembersCount() - group.getSparesCount() == 3;
        });
    }

    @Test
    void aFourthNodeHasTheDataAndNoVoteUntilAnotherOneLeaves() throws Exception {
        ClusterNode fourth = cluster.add("n4");
        assertThat(fourth.status().getGroups(0).getRole()).isEqualTo(GroupStatus.Role.SPARE);

        cluster.remove(cluster.follower("n4"));

        awaitThreeVotes();
        assertThat(cluster.learners(cluster.leader())).isEmpty();
        cluster.moveLeader("n4"); // succeeds only if n4 is a voter
        assertThat(cluster.leader()).isEqualTo("n4");
    }

    @Test
    void theLeaderGivesTheLeadAwayBeforeItLeaves() throws Exception {
        cluster.add("n5");
        String leader = cluster.leader();

        cluster.remove(leader);

        assertThat(cluster.leader()).isNotEqualTo(leader);
        awaitThreeVotes();
    }

    @Test
    void whatTheOthersNeedIsNotRemoved() throws Exception {
        String away = cluster.follower("");
        String needed = cluster.follower(away);
        cluster.stop(away);

        assertThatThrownBy(() -> cluster.remove(needed))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("without " + needed + " there would be no majority, because " + away
                        + " cannot be reached or is stalled; start or repair that first, or remove it instead");
        cluster.start(away);
    }

    @Test
    void anUnknownNodeIsRefusedWithTheNamesOfTheOthers() {
        assertThatThrownBy(() -> cluster.moveLeader("n9"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("there is no node 'n9', only n");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
