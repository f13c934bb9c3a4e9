package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.net.KvClient;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The choice of the first group's voters, in an unsharded cluster whose first three nodes are in two zones. */
@Timeout(600)
class VoterZonesIT {
    private static final byte[] KEY = {1};

    @TempDir
    private Path directory;

    @Test
    @GateTest
    void newClientsAreServedAfterTheLossOfTheFirstZone() throws Exception {
        try (TestCluster cluster = TestCluster.startedIn(List.of("a", "a", "b"), directory)) {
            cluster.add("n4", "c");
            awaitOneLearnerOf(cluster, "n1", "n2");

            cluster.stop("n1");
            cluster.stop("n2");

            assertServes(cluster, "n4");
        }
    }

    @Test
    @LongTest
    void demotedVoterOutlivesALossOfQuorumAndReplacesADeadVoterOfItsZone() throws Exception {
        try (TestCluster cluster = TestCluster.startedIn(List.of("a", "a", "b"), directory)) {
            cluster.add("n4", "c");
            String demoted = awaitOneLearnerOf(cluster, "n1", "n2");
            String sibling = demoted.equals("n1") ? "n2" : "n1";
            List<String> voters = List.of(sibling, "n3", "n4");
            for (String voter : voters) {
                cluster.stop(voter);
            }
            Eventually.isTrue(() -> !cluster.node(demoted).control().hasRecentSettings()); // several election timeouts
            for (String voter : voters) {
                cluster.start(voter);
            }
            cluster.set(PlacementSettings.REBUILD_AFTER, "2000");
            assertThat(cluster.node(demoted).hasEnded(0)).isFalse();

            cluster.stop(sibling);
            awaitOneLearnerOf(cluster, sibling);
            cluster.start(sibling);

            Eventually.isTrue(() -> cluster.learners(sibling).equals(List.of(sibling)));
            assertServes(cluster, sibling);
            Eventually.isTrue(() -> isLeaderAfterTransfer(cluster, demoted));
            assertThat(cluster.node(sibling).hasEnded(0)).isFalse();
        }
    }

    @Test
    @LongTest
    void fiveNodesHaveThreeVotersUntilASecondZoneHasTwoNodes() throws Exception {
        try (TestCluster cluster = TestCluster.startedIn(List.of("a", "a", "a", "b", "c"), directory)) {
            Eventually.isTrue(() -> cluster.learners("n4").size() == 2);
            assertThat(cluster.learners("n4")).isSubsetOf("n1", "n2", "n3");

            cluster.add("n6", "b");

            awaitOneLearnerOf(cluster, "n1", "n2", "n3");
        }
    }

    @Test
    @LongTest
    void joinNeverGivesOneZoneAMajority() throws Exception {
        try (TestCluster cluster = TestCluster.startedIn(List.of("a", "b", "c"), directory)) {
            cluster.add("n4", "a");
            cluster.add("n5", "a");
            assertThat(cluster.learners("n5")).containsExactlyInAnyOrder("n4", "n5");

            cluster.add("n6", "b");
            assertThat(cluster.learners("n6")).isSubsetOf("n4", "n5");
            awaitOneLearnerOf(cluster, "n4", "n5");
        }
    }

    @Test
    @LongTest
    void fourVotersSurviveASecondFailureOnceTheFirstNodeIsDead() throws Exception {
        try (TestCluster cluster = TestCluster.startedIn(List.of("a", "b", "c", "d"), directory)) {
            cluster.set(PlacementSettings.REBUILD_AFTER, "2000");
            Eventually.isTrue(() -> Stream.of("n1", "n3", "n4")
                    .allMatch(name -> cluster.node(name).balancer().knowsAllNodes()));
            cluster.stop("n2");
            awaitOneLearnerOf(cluster, "n2");

            cluster.stop("n1");

            assertServes(cluster, "n4");
        }
    }

    @Test
    @LongTest
    void voterThatDiedBeforeARestartOfAllNodesLosesItsVote() throws Exception {
        try (TestCluster cluster = TestCluster.startedIn(List.of("a", "b", "c", "d"), directory)) {
            List<String> others = List.of("n1", "n3", "n4");
            Eventually.isTrue(() -> others.stream()
                    .allMatch(name -> cluster.node(name).balancer().knowsAllNodes()));
            cluster.stopAll();
            for (String name : others) {
                cluster.start(name);
            }

            cluster.set(PlacementSettings.REBUILD_AFTER, "2000");

            awaitOneLearnerOf(cluster, "n2");
        }
    }

    /** Waits until n3 and n4 know that one of the named nodes is the only learner, and returns its name. */
    private static String awaitOneLearnerOf(TestCluster cluster, String... names) throws Exception {
        Eventually.isTrue(() -> List.of("n3", "n4").stream()
                .allMatch(asked -> cluster.learners(asked).size() == 1
                        && List.of(names).containsAll(cluster.learners(asked))
                        && !cluster.node(asked).status().getGroups(0).getChanging()));
        return cluster.learners("n4").get(0);
    }

    private static boolean isLeaderAfterTransfer(TestCluster cluster, String name) throws Exception {
        try {
            cluster.moveLeader(name);
            return cluster.leader().equals(name);
        } catch (IOException | IllegalArgumentException notReadyYet) {
            return false;
        }
    }

    private static void assertServes(TestCluster cluster, String name) throws IOException {
        try (KvClient client = cluster.client(name)) {
            client.put(KEY, KEY);

            assertThat(client.get(KEY)).contains(KEY);
        }
    }
}
