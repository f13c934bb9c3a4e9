package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_DELAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.InParallel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node leaves the cluster, and advises the deletion of its directory, only when no group needs it. */
@LongTest
@Timeout(600)
class ReplacementIT extends ShardFixture {
    private static final String DELETE = "delete its directory";

    private final List<ClusterNode> added = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeAddedNodes() throws IOException {
        InParallel.close(added);
    }

    @Test
    void runningNodesThatAreReplacedTogetherAreDrainedFirst() throws Exception {
        startSharded(4);
        List<String> replaced = nodesOf(shard(0));
        String remaining = nodeWithout(shard(0));
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> steps = new ArrayList<>();
            for (String name : replaced) {
                Member next = TestCluster.newMember("new-" + name);
                steps.add(threads.submit(() -> replace(name, next, remaining)));
                steps.add(threads.submit(() -> {
                    try (ClusterNode old = cluster.node(name)) {
                        assertThat(exitMessageOf(old)).contains(DELETE);
                    }
                    return name;
                }));
            }
            for (Future<?> step : steps) {
                step.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertKeysAt(cluster.address(remaining));
    }

    @Test
    void lostNodeIsReplacedUnderItsNameAndAddress() throws Exception {
        startSharded(4);
        PlacedGroup shard = shard(0);
        String lost = nodesOf(shard).get(0);
        Member next = ClusterNode.selfOf(cluster.directoryOf(lost), RealDisk.instance()).toBuilder()
                .setId(NodeName.newId(lost))
                .build();
        cluster.stop(lost);

        ClusterNode replacement = replace(lost, next, cluster.leader());

        assertThat(replacement.status().getGroups(0).getMembersList())
                .hasSize(4)
                .contains(next);
        cluster.stop(nodesOf(shard).get(1));
        assertKeysAt(next.getAddress());
    }

    @Test
    void noQuorumDependsOnAnUnfinishedReplacement() throws Exception {
        start(4);
        requestShards(8); // enough for rebalancing to move replicas from each node
        cluster.balance();
        String lost = cluster.follower();
        String lostId = idOf(lost);
        Member next = TestCluster.newMember(lost);
        cluster.stop(lost);

        // Both nodes are members, but no request drains the old one, as after an interruption.
        var _ = replace("", next, cluster.leader());
        cluster.balance();

        assertThat(cluster.node(cluster.leader()).groups().placement().getGroupsList())
                .map(PlacedGroup::getNodesList)
                .noneMatch(nodes -> nodes.contains(lostId) && nodes.contains(next.getId()));
    }

    @Test
    void replacementIsRefusedWhileAShardOfTheNodeHasNoQuorum() throws Exception {
        startSharded(5);
        List<String> nodes = nodesOf(shard(0));
        cluster.stop(nodes.get(0));
        cluster.stop(nodes.get(1));

        assertThatThrownBy(() -> replace(nodes.get(0), TestCluster.newMember("n6"), cluster.leader()))
                .hasMessageContainingAll("nothing was changed", "they have no leader");

        cluster.start(nodes.get(0));
        assertKeysAt(cluster.address(nodes.get(0)));
        assertThat(cluster.node(cluster.leader()).status().getGroups(0).getMembersList())
                .hasSize(5);
    }

    @Test
    void nodeThatIsRemovedTooEarlyRunsUntilItsShardsHaveMoved() throws Exception {
        startSharded(5);
        PlacedGroup shard = shard(0);
        List<String> nodes = nodesOf(shard);
        String id = shard.getNodes(0);
        cluster.moveLeader(nodeWithout(shard));
        cluster.stop(nodes.get(0));
        cluster.stop(nodes.get(1));
        cluster.node(cluster.leader())
                .groups()
                .first()
                .voters()
                .change(now -> now.has(id) ? Optional.of(now.without(id, List.of())) : Optional.empty());

        cluster.start(nodes.get(0));

        assertThat(exitMessageOf(cluster.node(nodes.get(0)))).contains(DELETE);
        cluster.stop(nodes.get(0));
        assertKeysAt(cluster.address(nodes.get(2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void replacedLeaderReportsItsRemovalAndNoDiskFailure(int nodes) throws Exception {
        start(nodes);
        String leader = cluster.leader();

        ClusterNode replacement =
                replace(leader, TestCluster.newMember("n4"), nodes == 1 ? leader : cluster.follower());

        assertThat(exitMessageOf(cluster.node(leader))).contains(DELETE);
        cluster.stop(leader);
        assertKeysAt(replacement.address());
    }

    @Test
    void nodeWhoseJoinWasInterruptedIsAdvisedToJoinAgain() throws Exception {
        start(1);
        NodeIdentity first = NodeIdentity.read(cluster.directoryOf("n1"), RealDisk.instance());
        Member joining = TestCluster.newMember("n2");
        Path files = directory.resolve(joining.getId());
        // Like a node that has received a snapshot, it has the data and knows the members, but is not among them.
        cluster.stop("n1");
        InterruptedDivisionIT.copy(cluster.directoryOf("n1"), files);
        new NodeIdentity(first.cluster(), first.group(), joining, List.of()).write(files, RealDisk.instance());
        cluster.start("n1");

        try (ClusterNode node = ClusterNode.start(files, cluster.nodeOptions())) {
            assertThat(exitMessageOf(node)).contains("--join").doesNotContain("delete");
        }
    }

    @Test
    void nodeThatAlsoRespondsAtItsOldAddressKeepsRunning() throws Exception {
        start(3);
        String name = cluster.follower();
        HostedGroup leader = cluster.node(cluster.leader()).groups().first();
        Path files = cluster.directoryOf(name);
        Member before = ClusterNode.selfOf(files, RealDisk.instance());
        cluster.stop(name);
        ClusterNode.move(
                files,
                before.getAddress().replace("127.0.0.1", "localhost"),
                before.getLogAddress(),
                RealDisk.instance());
        NodeOptions alwaysInDoubt =
                cluster.nodeOptions().withTiming(TIMING.with(MEMBERSHIP_CHECK_DELAY, Duration.ofMillis(1)));

        leader.voters()
                .change(
                        members -> { // keeps the leader from recording the new address
                            added.add(ClusterNode.start(files, alwaysInDoubt));
                            assertThatCode(() -> awaitPeriodicTasks(leader)).doesNotThrowAnyException();
                            return Optional.empty();
                        });

        assertThat(added.get(0).hasEnded(0)).isFalse();
    }

    private ClusterNode replace(String name, Member next, String through) throws IOException {
        ClusterNode node = ClusterNode.join(
                directory.resolve(next.getId()), next, cluster.address(through), name, cluster.nodeOptions());
        added.add(node);
        return node;
    }

    private static String exitMessageOf(ClusterNode node) {
        return String.valueOf(assertThrows(IOException.class, () -> node.hasEnded(TimeUnit.MINUTES.toMillis(4)))
                .getMessage());
    }
}
