package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

class MembershipConflictTest {
    private static final String OLD = "n1 n2 n3";
    private static final String NEW = "n1 n2 n3 n4 n5";

    @Test
    void differentVotersAtOneIndexAreAProblemWithARemedy() {
        ClusterState state = sample(leader(NEW, 9), follower(OLD, 9));
        ClusterReport report = new ClusterReport(state, MembershipConflict.in(state, state, state));

        assertThat(report.problems())
                .containsExactly("n2 disagrees about the members of the cluster at log index 9: it has voters"
                        + " n1 n2 n3, but the leader has voters n1 n2 n3 n4 n5; this can lose acknowledged writes,"
                        + " so stop and start n2 before any other node, and check again");
        assertThat(report.json())
                .containsSubsequence(
                        "\"membership_conflicts\":[]", "\"membership_conflicts\":[\"the cluster metadata\"]");
    }

    @Test
    void conflictIsFoundUnderLoadAlthoughNoTwoIndexesAreEqual() {
        assertThat(MembershipConflict.in(
                        sample(leader(NEW, 100), follower(OLD, 97)),
                        sample(leader(NEW, 200), follower(OLD, 203)),
                        sample(leader(NEW, 300), follower(OLD, 290))))
                .hasSize(1);
    }

    @Test
    void forgottenLearnerOrEndOfAChangeIsAConflict() {
        assertThat(lasting(leader(OLD + " n4", 9).addSpares("n4"), follower(OLD, 9)))
                .hasSize(1);
        assertThat(lasting(leader(NEW, 9), follower(NEW, 9).setChanging(true))).hasSize(1);
    }

    @Test
    void conflictIsFoundWithoutALeader() {
        assertThat(lasting(follower(NEW, 9), follower(OLD, 9))).hasSize(1);
    }

    @Test
    void orderOfTheMembersIsNoConflict() {
        assertThat(lasting(leader(OLD, 9), follower("n3 n1 n2", 9))).isEmpty();
    }

    @Test
    void uncommittedChangeIsNoConflict() {
        assertThat(lasting(leader(NEW, 9).setChanging(true), follower(OLD, 9))).isEmpty();
        assertThat(lasting(follower(OLD, 9), follower(NEW, 9).setChanging(true)))
                .isEmpty();
    }

    @Test
    void replicaThatLagsOrWaitsForASnapshotIsNoConflict() {
        assertThat(lasting(leader(NEW, 9), follower(OLD, 8))).isEmpty();
        assertThat(lasting(leader(NEW, 9), follower(NEW, 2).setChanging(true))).isEmpty();
        assertThat(lasting(leader(NEW, 0), follower(OLD, 0).setWithoutLog(true)))
                .isEmpty();
    }

    @Test
    void statusThatWasReadDuringAChangeIsNoConflict() {
        ClusterState lagging = sample(leader(NEW, 9), follower(OLD, 5));
        ClusterState torn = sample(leader(NEW, 9), follower(OLD, 9));
        ClusterState settled = sample(leader(NEW, 9), follower(NEW, 9));

        assertThat(MembershipConflict.in(torn, settled, settled)).isEmpty();
        assertThat(MembershipConflict.in(lagging, torn, settled)).isEmpty();
        assertThat(MembershipConflict.in(lagging, lagging, torn)).isEmpty();
    }

    private static List<MembershipConflict> lasting(GroupStatus.Builder n1, GroupStatus.Builder n2) {
        ClusterState state = sample(n1, n2);
        return MembershipConflict.in(state, state, state);
    }

    private static ClusterState sample(GroupStatus.Builder n1, GroupStatus.Builder n2) {
        return new ClusterState(List.of(node("n1", n1), node("n2", n2)));
    }

    private static NodeState node(String id, GroupStatus.Builder replica) {
        return NodeState.remote(
                Member.newBuilder().setId(id).build(),
                Optional.of(
                        NodeStatus.newBuilder().setNode(id).addGroups(replica).build()));
    }

    private static GroupStatus.Builder leader(String members, long committed) {
        return follower(members, committed).setRole(Role.LEADER);
    }

    private static GroupStatus.Builder follower(String members, long committed) {
        GroupStatus.Builder replica =
                GroupStatus.newBuilder().setRole(Role.FOLLOWER).setLeader("n1").setCommitted(committed);
        Stream.of(members.split(" ", -1))
                .forEach(id -> replica.addMembers(Member.newBuilder().setId(id)));
        return replica;
    }
}
