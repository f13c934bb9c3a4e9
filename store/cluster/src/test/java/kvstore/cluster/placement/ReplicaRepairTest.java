package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.cluster.placement.PlacementPlan.Group;
import kvstore.hashing.ReplicaHost;
import org.junit.jupiter.api.Test;

/**
 * The nodes that a shard is repaired onto, and the order of repairs. Accepts any choice among equally suitable nodes.
 */
class ReplicaRepairTest {
    private static final String NODES = "n1 n2 n3 n4 n5";
    private static final List<ReplicaHost> ZONED = List.of(
            new ReplicaHost("n1", "east"),
            new ReplicaHost("n2", "west"),
            new ReplicaHost("n3", "east"),
            new ReplicaHost("n4", "north"),
            new ReplicaHost("n5", "west"));

    @Test
    void healthyShardKeepsItsAssignmentInOrder() {
        assertThat(plan(NODES, settled("n4 n1 n3")).repaired(0))
                .as("the nodes of a healthy shard; the first is its preferred leader")
                .containsExactly("n4", "n1", "n3");
    }

    @Test
    void surplusReplicasAreLeftToRebalancing() {
        assertThat(plan(NODES, settled(NODES)).repaired(0))
                .as("the nodes of a new shard, which starts on all five voters")
                .containsExactlyElementsOf(names(NODES));
    }

    @Test
    void replicaOnARemovedNodeIsReplaced() {
        assertThat(plan("n1 n2 n3", settled("n2 removed n1")).repaired(0))
                .as("the nodes of a shard that had a replica on a removed node")
                .containsExactly("n2", "n1", "n3");
    }

    @Test
    void shardIsFilledUpToThreeReplicas() {
        assertThat(plan(NODES, settled("n1"), settled("n2")).repaired(1))
                .as("the nodes of the second of two shards with one replica each")
                .startsWith("n2")
                .doesNotHaveDuplicates()
                .hasSize(3);
    }

    @Test
    void smallClusterHasOneReplicaOnEachNode() {
        assertThat(plan("n1 n2", settled("n1")).repaired(0)).containsExactly("n1", "n2");
    }

    @Test
    void nodeThatIsDownKeepsItsReplica() {
        assertThat(withDown("n3", "n3", settled("n1 n2 n3")).repaired(0))
                .as("the nodes of a shard while n3, which has the data and may return, is down")
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void unreachableReplicaDoesNotLowerTheTargetCount() {
        assertThat(withDown("n1 n4 n5", "", settled("n1 n2")).repaired(0))
                .as("the nodes of a shard that keeps the unreachable n1, while n2 and n3 are reachable")
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void unreachableNodesReceiveNoNewReplica() {
        assertThat(withDown("n3 n4 n5", "", moving("n1 n2", "n1 n2 n3")).repaired(0))
                .as("the nodes of a shard while all other nodes are unreachable")
                .containsExactly("n1", "n2");
    }

    @Test
    void moveIsAbandonedOnlyIfItsTargetHasBeenDownForLong() {
        Group shard = moving("n1 n2 n3", "n1 n2");

        assertThat(withDown("n3 n5", "", shard).repaired(0))
                .as("the nodes of a shard whose new replica is on n3, which is briefly unreachable")
                .containsExactly("n1", "n2", "n3");
        assertThat(withDown("n3 n5", "n3", shard).repaired(0))
                .as("the nodes of that shard when n3, which has no data yet, has been down for long")
                .containsExactly("n1", "n2", "n4");
    }

    @Test
    void existingReplicaIsPreferredToANewOne() {
        for (String node : List.of("n3", "n4", "n5")) {
            assertThat(plan(NODES, moving("n1 n2 removed", "n1 n2 " + node)).repaired(0))
                    .as("the nodes of a shard whose data %s still has", node)
                    .containsExactly("n1", "n2", node);
        }
    }

    @Test
    void existingReplicasAreReusedOnlyUpToThree() {
        assertThat(plan(NODES, moving("n1 n2 removed", "n1 n2 n3 n4")).repaired(0))
                .as("the nodes of a shard that needs one replica and could reuse two")
                .startsWith("n1", "n2")
                .containsAnyOf("n3", "n4")
                .hasSize(3);
    }

    @Test
    void severalExistingReplicasAreReused() {
        for (String existing : List.of("n2 n3", "n4 n5")) {
            assertThat(plan(NODES, moving("n1 removed gone", "n1 " + existing)).repaired(0))
                    .as("the nodes of a shard that needs two replicas, and whose data %s still have", existing)
                    .containsExactlyInAnyOrderElementsOf(names("n1 " + existing));
        }
    }

    @Test
    void replicaOnALeavingNodeIsNotReused() {
        PlacementPlan plan = new PlacementPlan(
                List.of(settled("n1 n2 leaving")), holders("n1 n2 n3"), Set.of("n1", "n2", "n3", "leaving"), Set.of());

        assertThat(plan.repaired(0))
                .as("the nodes of a shard with a replica on a node that is reachable, but about to leave")
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void newReplicaGoesToAnotherZone() {
        PlacementPlan plan = new PlacementPlan(List.of(settled("n1 n2")), ZONED, Set.copyOf(names(NODES)), Set.of());

        assertThat(plan.repaired(0))
                .as("the nodes of a shard in east and west; n4 is the only node in a third zone")
                .containsExactly("n1", "n2", "n4");
    }

    @Test
    void existingReplicaIsPreferredToAnotherZone() {
        Group shard = moving("n1 n2 removed", "n1 n2 n3");
        PlacementPlan plan = new PlacementPlan(List.of(shard), ZONED, Set.copyOf(names(NODES)), Set.of());

        assertThat(plan.repaired(0))
                .as("the nodes of a shard in east and west, whose data n3 in east still has")
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void twoNewReplicasGoToDifferentZones() {
        List<ReplicaHost> hosts = List.of(
                new ReplicaHost("a1", "a"),
                new ReplicaHost("b1", "b"),
                new ReplicaHost("b2", "b"),
                new ReplicaHost("c1", "c"),
                new ReplicaHost("d1", "b"),
                new ReplicaHost("d2", "b"));
        PlacementPlan plan =
                new PlacementPlan(List.of(settled("a1")), hosts, Set.copyOf(names("a1 b1 b2 c1 d1 d2")), Set.of());

        assertThat(plan.repaired(0))
                .as("the nodes of a shard in zone a; c1 is the only other node outside zone b")
                .hasSize(3)
                .contains("a1", "c1");
    }

    @Test
    void zoneOfAnUnreachableReplicaStillCounts() {
        PlacementPlan plan =
                new PlacementPlan(List.of(settled("n1 n2")), ZONED, Set.of("n2", "n3", "n4", "n5"), Set.of());

        assertThat(plan.repaired(0))
                .as("the nodes of a shard in east and west, while n1 in east is unreachable")
                .containsExactly("n1", "n2", "n4");
    }

    @Test
    void healthyClusterNeedsNoRepair() {
        PlacementPlan plan = plan(NODES, settled("n1 n2 n3"), settled("n3 n4 n5"));

        assertThat(plan.repair()).as("the next repair of a healthy cluster").isEmpty();
        assertThat(plan.isMoving()).as("whether a replica is moving").isFalse();
    }

    @Test
    void onlyTheShardWithTheFewestReplicasIsRepaired() {
        PlacementPlan plan = plan(NODES, settled("n1 n2"), settled("n1 removed gone"), settled("n2 n3 removed"));

        assertThat(repairedShards(plan))
                .as("the shards that one step changes; shard 1 has one replica on a member, the others have two")
                .containsExactly(1);
    }

    @Test
    void repairWaitsForTheMoveInProgress() {
        PlacementPlan plan = plan(NODES, moving("n1 n2 n4", "n1 n2 n3"), settled("n1 n2"));

        assertThat(plan.isMoving()).as("whether a replica is moving").isTrue();
        assertThat(plan.repair()).as("the next repair while shard 0 is moving").isEmpty();
    }

    @Test
    void moveToARemovedNodeIsRepairedFirst() {
        PlacementPlan plan = plan(NODES, settled("n1"), moving("n1 n2 removed", "n1 n2"));

        assertThat(repairedShards(plan))
                .as("the shards that one step changes; the move of shard 1 would never finish")
                .containsExactly(1);
    }

    @Test
    void interruptedMoveIsRepairedBeforeAnotherBegins() {
        PlacementPlan plan =
                plan(NODES, moving("n1 n2 removed", "n1 n2 n3"), moving("n1 n2 removed", "n1 n2"), settled("n1"));

        assertThat(repairedShards(plan))
                .as("the shards that one step changes; of the two interrupted moves, shard 1 has fewer replicas")
                .containsExactly(1);
    }

    @Test
    void stuckMoveIsRepairedEvenIfNoReplicaIsMissing() {
        PlacementPlan plan = withDown("n4", "n4", moving("n1 n2 n4", "n1 n2 n3"));

        assertThat(plan.repair())
                .as("the next placement of a shard that is moving from n3 to n4, which has been down for long")
                .contains(List.of(names("n1 n2 n3")));
    }

    @Test
    void stuckMoveIsRepairedWhileAnotherShardIsMoving() {
        PlacementPlan plan = plan(NODES, moving("n1 n2 n4", "n1 n2 n3"), moving("n1 n2 removed", "n1 n2"));

        assertThat(repairedShards(plan))
                .as("the shards that one step changes; only settled shards wait for the move of shard 0")
                .containsExactly(1);
    }

    @Test
    void repairWaitsForAnElection() {
        PlacementPlan plan = plan(NODES, leaderless("n1 n2 removed", false), settled("n1 n2"));

        assertThat(plan.repair())
                .as("the next repair while shard 0 elects a leader, and may be in the middle of a move")
                .isEmpty();
    }

    @Test
    void shardWithoutAQuorumIsSkipped() {
        PlacementPlan plan = plan(NODES, leaderless("n1 removed gone", true), settled("n1 n2"));

        assertThat(repairedShards(plan))
                .as("the shards that one step changes; shard 0 cannot commit a change, and must not block shard 1")
                .containsExactly(1);
    }

    private static List<Integer> repairedShards(PlacementPlan plan) {
        List<List<String>> next = plan.repair().orElse(plan.wanted());
        assertThat(next).as("a placement lists all shards").hasSameSizeAs(plan.groups());
        return IntStream.range(0, next.size())
                .filter(shard -> !next.get(shard).equals(plan.wanted().get(shard)))
                .boxed()
                .toList();
    }

    private static Group settled(String nodes) {
        return moving(nodes, nodes);
    }

    private static Group moving(String wanted, String there) {
        return new Group(names(wanted), Set.copyOf(names(there)), true, false);
    }

    private static Group leaderless(String nodes, boolean forLong) {
        return new Group(names(nodes), Set.copyOf(names(nodes)), false, forLong);
    }

    private static PlacementPlan plan(String nodes, Group... shards) {
        return new PlacementPlan(List.of(shards), holders(nodes), Set.copyOf(names(nodes)), Set.of());
    }

    private static PlacementPlan withDown(String unreachable, String forLong, Group shard) {
        Set<String> reachable = new HashSet<>(names(NODES));
        names(unreachable).forEach(reachable::remove);
        return new PlacementPlan(List.of(shard), holders(NODES), reachable, Set.copyOf(names(forLong)));
    }

    private static List<ReplicaHost> holders(String nodes) {
        return names(nodes).stream().map(node -> new ReplicaHost(node, "")).toList();
    }

    private static List<String> names(String nodes) {
        return Stream.of(nodes.split(" ", -1)).filter(name -> !name.isEmpty()).toList();
    }
}
