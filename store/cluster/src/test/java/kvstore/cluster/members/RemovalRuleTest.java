package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kvstore.cluster.v1.Damage;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

/** The node "old" gives up its replica of a group whose remaining voters are n1, n2 and n3. */
class RemovalRuleTest {
    private static final String GROUP = "shard";
    private static final long APPLIED = 7;
    private static final List<String> REMAINING = List.of("n1", "n2", "n3");

    private final Map<String, GroupStatus.Builder> replicas = new HashMap<>();
    private final GroupStatus.Builder leader = replica("n1").setRole(GroupStatus.Role.LEADER);
    private final GroupStatus.Builder follower = replica("n2");

    @Test
    void committedRemovalWithAnIntactQuorumAllowsDeletion() {
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void uncommittedRemovalPreventsDeletion() {
        leader.setChanging(true);
        assertThat(obstacle()).contains("no leader has confirmed");
    }

    @Test
    void leaderBehindTheReplicaIsNotTrusted() {
        leader.setCommitted(APPLIED - 1);
        assertThat(obstacle()).contains("no leader has confirmed");
    }

    @Test
    void deposedLeaderIsNotTrusted() {
        follower.setTerm(leader.getTerm() + 1);
        assertThat(obstacle()).contains("no leader has confirmed");
    }

    @Test
    void followerIsNotTrusted() {
        leader.setRole(GroupStatus.Role.FOLLOWER);
        assertThat(obstacle()).contains("no leader has confirmed");
    }

    @Test
    void memberAtAnotherAddressKeepsItsReplica() {
        leader.addMembers(Member.newBuilder().setId("old").setAddress("elsewhere:7401"));
        assertThat(obstacle()).contains("has not moved");
    }

    @Test
    void replicaOnAHungDiskCountsForNeitherARemovalNorADeletion() {
        follower.setDiskStalled(true);

        assertThat(allowsRemoval()).isFalse();
        assertThat(obstacle()).contains("no intact quorum");
    }

    @Test
    void corruptEmptyStoppedAndUnreachableReplicasFormNoQuorum() {
        corrupt(follower);
        assertThat(obstacle()).contains("no intact quorum");
        follower.clearDamage().setWithoutLog(true);
        assertThat(obstacle()).contains("no intact quorum");
        follower.setWithoutLog(false).setRole(GroupStatus.Role.STOPPED);
        assertThat(obstacle()).contains("no intact quorum");
        replicas.remove("n2");
        assertThat(obstacle()).contains("no intact quorum");
    }

    @Test
    void removalWaitsForTheRepairOfACorruptVoter() {
        assertThat(allowsRemoval()).isTrue();
        corrupt(follower);
        assertThat(allowsRemoval()).isFalse();
    }

    @Test
    void groupWithoutAnIntactReplicaRemovesOnlyALostOne() {
        corrupt(leader);
        corrupt(follower);
        assertThat(allowsRemoval()).isTrue();
        assertThat(rule().obstacleToLeaving(GROUP, "old")).isEmpty();

        corrupt(replica("old"));
        assertThat(allowsRemoval()).isFalse();
        assertThat(rule().obstacleToLeaving(GROUP, "old")).isPresent();
    }

    @Test
    void leaderlessGroupHoldsOnlyItsPossibleMembers() {
        replicas.remove("n1");
        assertThat(rule().obstacleToLeaving(GROUP, "n3")).isPresent();
        assertThat(rule().obstacleToLeaving(GROUP, "old")).isEmpty();

        follower.setChanging(true);
        assertThat(rule().obstacleToLeaving(GROUP, "old")).isPresent();
    }

    private GroupStatus.Builder replica(String node) {
        GroupStatus.Builder replica = GroupStatus.newBuilder()
                .setGroup(GROUP)
                .setRole(GroupStatus.Role.FOLLOWER)
                .setCommitted(APPLIED);
        REMAINING.forEach(id -> replica.addMembers(Member.newBuilder().setId(id)));
        replicas.put(node, replica);
        return replica;
    }

    private static void corrupt(GroupStatus.Builder replica) {
        replica.setDamage(Damage.newBuilder().setFile("000001.sst"));
    }

    private RemovalRule rule() {
        return new RemovalRule(replicas.entrySet().stream()
                .map(node -> NodeStatus.newBuilder()
                        .setNode(node.getKey())
                        .addGroups(node.getValue())
                        .build())
                .toList());
    }

    private String obstacle() {
        return rule().obstacleToDeletion(GROUP, "old", APPLIED).orElse("");
    }

    private boolean allowsRemoval() {
        return rule().allowsRemoval(GROUP, "old", REMAINING, replicas::containsKey);
    }
}
