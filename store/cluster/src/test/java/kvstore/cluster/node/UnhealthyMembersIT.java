package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.IDLE_JOIN_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import kvstore.cluster.health.Health;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.cluster.ratis.RatisInternals;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** P17 and P19: membership changes while a learner, a joining node or the target of a move hangs. */
@LongTest
@Timeout(300)
class UnhealthyMembersIT extends ShardFixture {
    private final CompletableFuture<Boolean> recovered = new CompletableFuture<>();

    /** Runs before the cluster is closed. */
    @AfterEach
    void recoverDisks() {
        recovered.complete(true);
    }

    @Test
    void hungLearnerIsNotPromotedInPlaceOfADeadVoter() throws Exception {
        start(3);
        String dead = cluster.follower();
        cluster.add("n4");
        hangLogOf("n4");
        cluster.stop(dead);
        cluster.set(PlacementSettings.REBUILD_AFTER, "1");
        awaitStalled("n4");
        awaitPeriodicTasks(first());

        try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
            leader.remove(dead);
        }

        assertThat(cluster.learners(cluster.leader())).containsExactly("n4");
        first().member().writeNothing();
    }

    @Test
    void promotionNeedsAStoredEntryEvenBeforeTheHangIsReported() throws Exception {
        start(1);
        cluster.add("n2");
        hangLogOf("n2");

        assertThatIOException()
                .isThrownBy(() -> first().voters()
                        .change(now -> now.learners().stream().findFirst().map(now::withVote)))
                .withMessageContaining("n2 cannot become a voter");

        first().member().writeNothing();
    }

    @Test
    void nodesJoinBesideAHungLearner() throws Exception {
        start(1);
        cluster.add("n2");
        hangLogOf("n2");
        first().member().writeNothing();
        awaitStalled("n2");

        cluster.add("n3");
        cluster.add("n4");

        Eventually.isTrue(() -> cluster.learners(cluster.leader()).equals(List.of("n2")));
    }

    @Test
    void joinWithoutProgressEndsAndBlocksNoOther() throws Exception {
        cluster = TestCluster.started(1, directory, TIMING.with(IDLE_JOIN_TIMEOUT, Duration.ofSeconds(5)));
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        Disk disk = new ForwardingDisk(RealDisk.instance()) {
            @Override
            public void forceDirectory(Path path) throws IOException {
                if (path.endsWith("copy.part")) {
                    hangs.complete(true);
                    recovered.join();
                }
                super.forceDirectory(path);
            }
        };
        FutureTask<ClusterNode> join = new FutureTask<>(() -> ClusterNode.join(
                directory.resolve("hung"),
                TestCluster.newMember("hung"),
                cluster.address("n1"),
                "",
                NodeOptions.of(TestCluster.options().withDisk(disk)).withTiming(TIMING)));
        new Thread(join).start();
        hangs.get();

        cluster.add("n2");

        recovered.complete(true);
        assertThat(join)
                .failsWithin(Duration.ofMinutes(2))
                .withThrowableThat()
                .withMessageContaining("hung was not added");
    }

    @Test
    void shardIsRebuiltOnANodeWhoseDiskWorks() throws Exception {
        startSharded(5);
        PlacedGroup shard = shard(0);
        String leader = cluster.leader();
        String dead = nodesOf(shard).stream()
                .filter(node -> !node.equals(leader))
                .findFirst()
                .orElseThrow();
        List<String> others = cluster.statuses().keySet().stream()
                .filter(node -> !nodesOf(shard).contains(node))
                .toList();
        String hung =
                others.get(others.get(0).equals(leader) ? 1 : 0); // the first of equally loaded nodes is preferred
        hangLogOf(hung);
        cluster.set(PlacementSettings.REBUILD_AFTER, "1");
        awaitStalled(hung);

        cluster.stop(dead);

        Eventually.isTrue(() -> !nodesOf(shard(0)).contains(dead));
        assertThat(nodesOf(shard(0))).doesNotContain(hung);
    }

    @Test
    void restartedReplacementDoesNotEvictItsSuccessor() throws Exception {
        start(3);
        String name = cluster.follower();
        cluster.stop(name);
        Path replaced = directory.resolve("replaced");
        Member self = TestCluster.newMember(name);
        ClusterNode.join(replaced, self, cluster.address(cluster.leader()), name, cluster.nodeOptions())
                .close();
        cluster.replaceStopped(name, TestCluster.options());
        String through = cluster.address(cluster.leader());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterNode.join(replaced, self, through, name, cluster.nodeOptions())
                        .close())
                .withMessageContaining("to replace");

        assertThat(first().member().members())
                .extracting(Member::getId)
                .contains(idOf(name))
                .doesNotContain(self.getId());
    }

    @Test
    void joinContinuesThroughOtherMembersIfItsFirstAddressKnowsNoLeader() throws Exception {
        start(3);
        String isolated = cluster.follower();
        String other = cluster.follower(isolated);
        List<String> rest = List.of(idOf(cluster.leader()), idOf(other));
        cluster.node(isolated).allowExperiments(rest);

        try (ClusterNode joined = ClusterNode.join(
                directory.resolve("n4"),
                TestCluster.newMember("n4"),
                cluster.address(isolated),
                "",
                cluster.nodeOptions())) {
            assertThat(joined.status().getGroups(0).getMembersCount()).isEqualTo(4);
        }
    }

    private HostedGroup first() throws Exception {
        return cluster.node(cluster.leader()).groups().first();
    }

    private void hangLogOf(String node) throws Exception {
        RatisInternals.beforeFsync(cluster.node(node).groups().first().member(), recovered::join);
    }

    private void awaitStalled(String node) throws Exception {
        Eventually.isTrue(() -> Health.of(cluster.node(node).status()).diskStalled());
    }
}
