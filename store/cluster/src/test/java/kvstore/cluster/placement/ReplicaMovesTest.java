package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.cluster.placement.PlacementPlan.Group;
import kvstore.cluster.placement.PlacementPlan.Replica;
import kvstore.hashing.ReplicaHost;
import org.junit.jupiter.api.Test;

/**
 * The effect of dead nodes, free space and the replication factor on the next move. The first letter of a node's name
 * is its zone, except that {@code n} means none.
 */
class ReplicaMovesTest {
    @Test
    void replicaOfADeadNodeIsRebuiltOnTheLeastLoadedNode() {
        PlacementPlan plan = plan("n1 n2 n3 n4 n5", "n1", 3, shard("n1 n2 n3", ""), shard("n2 n3 n4", ""));

        assertThat(plan.next()).contains(placement("n2 n3 n5", "n2 n3 n4"));
    }

    @Test
    void shardWithTheMostDeadReplicasIsRebuiltFirst() {
        PlacementPlan plan =
                plan("n1 n2 n3 n4 n5 n6", "n1 n2", 5, shard("n1 n3 n4 n5 n6", ""), shard("n1 n2 n3 n4 n5", ""));

        assertThat(plan.next()).contains(placement("n1 n3 n4 n5 n6", "n2 n3 n4 n5 n6"));
    }

    @Test
    void rebuildNeverReducesTheZoneDiversity() {
        assertThat(plan("a1 a2 b1 c1", "c1", 3, shard("a1 b1 c1", "")).next()).isEmpty();
        assertThat(plan("a1 a2 a3 b1", "b1", 3, shard("a1 a2 b1", "")).next()).isEmpty();
        assertThat(plan("a1 a2 b1 c1 c2", "c1", 3, shard("a1 b1 c1", "")).next())
                .contains(placement("a1 b1 c2"));
        assertThat(plan("a1 a2 a3 b1", "a2", 3, shard("a1 a2 b1", "")).next()).contains(placement("a1 b1 a3"));
    }

    @Test
    void deadNodeKeepsItsReplicaIfNoNodeHasSpace() {
        PlacementPlan plan = plan("n1 n2 n3 n4", "n1", 3, shard("n1 n2 n3", "n4"));

        assertThat(plan.next()).isEmpty();
        assertThat(plan.shortage()).contains(new Replica(0, "n4"));
    }

    @Test
    void shardWithoutSpaceDoesNotBlockTheRebuildOfAnother() {
        PlacementPlan plan = plan("n1 n2 n3 n4", "n1", 3, shard("n1 n2 n3", "n4"), shard("n1 n3 n2", ""));

        assertThat(plan.next()).contains(placement("n1 n2 n3", "n3 n2 n4"));
        assertThat(plan.shortage()).isEmpty();
    }

    @Test
    void rebalancingLeavesADeadNodeEmptyUntilItReturns() {
        Group[] shards = {shard("n1 n2 n3", ""), shard("n2 n3 n1", ""), shard("n3 n1 n2", "")};

        assertThat(plan("n1 n2 n3 n4", "n4", 3, shards).next()).isEmpty();
        assertThat(plan("n1 n2 n3 n4", "", 3, shards).next().orElseThrow()).anyMatch(nodes -> nodes.contains("n4"));
    }

    @Test
    void shardWithAnUnreachableReplicaIsNotRebalancedOntoAJoiningNode() {
        Group[] shards = {shard("n1 n2 n3", ""), shard("n2 n3 n1", ""), shard("n3 n1 n2", "")};

        assertThat(duringJoin(plan("n1 n2 n3 new", "n1", 3, shards)).next()).isEmpty();
    }

    @Test
    void healthyShardIsRebalancedOntoAJoiningNode() {
        PlacementPlan plan = plan("n1 n2 n3 n4 new", "n1", 3, shard("n1 n2 n3", ""), shard("n4 n2 n3", ""));

        assertThat(duringJoin(plan).next().orElseThrow().get(1)).contains("new");
    }

    @Test
    void joiningNodeReceivesTheReplicasOfALeavingOrDeadNode() {
        PlacementPlan draining = plan("n2 n3 new", "n1", 3, shard("n1 n2 n3", ""));
        PlacementPlan rebuilding = plan("n1 n2 n3 new", "n1", 3, shard("n1 n2 n3", ""));

        assertThat(duringJoin(draining).next()).contains(placement("n2 n3 new"));
        assertThat(duringJoin(rebuilding, "n1").next()).contains(placement("n2 n3 new"));
    }

    @Test
    void rebalancingSkipsANodeWithoutSpace() {
        Group[] shards = {shard("n1 n2 n3", "n4"), shard("n2 n3 n1", "n4")};

        assertThat(plan("n1 n2 n3 n4 n5", "", 3, shards).next().orElseThrow())
                .anyMatch(nodes -> nodes.contains("n5"))
                .noneMatch(nodes -> nodes.contains("n4"));
        assertThat(plan("n1 n2 n3 n4", "", 3, shards).shortage().map(Replica::node))
                .contains("n4");
    }

    @Test
    void drainSkipsANodeWithoutSpace() {
        assertThat(plan("n1 n2 n3 n4", "", 3, shard("n1 n2 leaving", "n3")).next())
                .contains(placement("n1 n2 n4"));
        assertThat(plan("n1 n2 n3 n4", "", 3, shard("n1 n2 leaving", "n4")).next())
                .contains(placement("n1 n2 n3"));
    }

    @Test
    void drainWaitsForSpaceRatherThanLoseAReplicaOrAZone() {
        for (String nodes : List.of("a1 b1 c1", "a1 a2 b1 c1")) {
            PlacementPlan plan = plan(nodes, "", 3, shard("a1 b1 leaving", "c1"));

            assertThat(plan.next()).isEmpty();
            assertThat(plan.shortageToDrain("leaving")).contains(new Replica(0, "c1"));
            assertThat(plan.shortageToDrain("a2")).isEmpty();
        }
    }

    @Test
    void moveIsAbandonedIfItsTargetRunsOutOfSpace() {
        Group moving = new Group(names("n1 n2 n4"), Set.of("n1", "n2", "n3"), true, false, Set.of("n4"));

        assertThat(plan("n1 n2 n3 n4", "", 3, moving).next()).contains(placement("n1 n2 n3"));
    }

    @Test
    void shardGrowsAndShrinksToTheReplicationFactor() {
        String nodes = "a1 a2 a3 b1 b2 c1";

        assertThat(plan(nodes, "", 5, shard("a1 b1 c1", ""))
                        .next()
                        .orElseThrow()
                        .get(0))
                .hasSize(5)
                .contains("a1", "b1", "b2", "c1");
        assertThat(plan(nodes, "", 3, shard("a1 a2 b1 c1", "")).next()).contains(placement("a1 b1 c1"));
    }

    @Test
    void shrinkingShardKeepsItsQuorumWhileAZoneIsDown() {
        String nodes = "a1 a2 b1 b2 c1";

        assertThat(plan(nodes, "b1 b2", 3, shard(nodes, "")).next()).contains(placement("a1 a2 c1 b1"));
    }

    @Test
    void shrinkingWaitsIfTheRemainingReplicasWouldHaveNoQuorum() {
        String nodes = "a1 a2 a3 b1 c1";
        PlacementPlan plan = plan(nodes, "b1 c1", 3, shard(nodes, ""));

        assertThat(plan.missing(plan.next().orElseThrow())).contains("b1");
    }

    @Test
    void shrinkingKeepsAllReachableReplicasWhileAZoneIsDown() {
        String nodes = "a1 a2 b1 c1";
        PlacementPlan plan = plan(nodes, "c1", 3, shard(nodes, ""));

        assertThat(plan.missing(plan.next().orElseThrow())).contains("c1");
    }

    private static Group shard(String nodes, String full) {
        return new Group(names(nodes), Set.copyOf(names(nodes)), true, false, Set.copyOf(names(full)));
    }

    private static PlacementPlan plan(String nodes, String dead, int copies, Group... shards) {
        List<ReplicaHost> holders = names(nodes).stream()
                .map(node -> new ReplicaHost(node, node.startsWith("n") ? "" : node.substring(0, 1)))
                .toList();
        Set<String> down = Set.copyOf(names(dead));
        Set<String> answering = new HashSet<>(names(nodes));
        answering.removeAll(down);
        return new PlacementPlan(List.of(shards), holders, answering, down, down, Set.of(), copies);
    }

    /** Returns the plan in which the node {@code new} is joining, and the given unreachable nodes count as dead. */
    private static PlacementPlan duringJoin(PlacementPlan plan, String... dead) {
        return new PlacementPlan(
                plan.groups(), plan.holders(), plan.answering(), plan.away(), Set.of(dead), Set.of("new"), 3);
    }

    private static List<List<String>> placement(String... shards) {
        return Stream.of(shards).map(ReplicaMovesTest::names).toList();
    }

    private static List<String> names(String nodes) {
        return Stream.of(nodes.split(" ", -1)).filter(name -> !name.isEmpty()).toList();
    }
}
