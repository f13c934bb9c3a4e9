package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import org.junit.jupiter.api.Test;

class QuorumCheckTest {
    @Test
    void nodeWaitsWhileNoQuorumOfVotersIsRunning() {
        NodeStatus node = of(group("n1", "n2", "n3").addMembers(member("spare")).addSpares("spare"));

        assertThat(QuorumCheck.isMissing(node, List.of("n1", "n3"))).isFalse();
        assertThat(QuorumCheck.isMissing(node, List.of("n1", "spare"))).isTrue();
    }

    @Test
    void oneGroupWithoutAMajorityIsEnough() {
        NodeStatus node = of(group("n1", "n2", "n3"), group("n2", "n4", "n5"));

        assertThat(QuorumCheck.isMissing(node, List.of("n1", "n2", "n3"))).isTrue();
    }

    @Test
    void replacementNeedsAQuorumOfWorkingVoters() {
        GroupStatus.Builder group = group("n1", "n2", "n3", "n4").addSpares("n4");

        replaceN1(node("n2", group), node("n3", group));
        assertRefused();
        assertRefused(node("n2", group));
        assertRefused(node("n2", group), node("n3", group.clone().setWithoutLog(true)));
        assertRefused(node("n2", group), node("n3", group.clone().setRole(Role.STOPPED)));
        assertRefused(node("n2", group), node("n4", group.clone().setRole(Role.CANDIDATE)));
    }

    @Test
    void replacementAmongFiveReplicasNeedsThreeOthers() {
        GroupStatus.Builder first = group("n1", "n2", "n3");
        GroupStatus.Builder shard = group("n1", "n2", "n3", "n4", "n5").setGroup("shard");

        replaceN1(node("n2", first, shard), node("n3", first, shard), node("n4", first, shard), down("n5"), down("n6"));
        assertRefused(node("n2", first, shard), node("n3", first, shard), down("n4"), down("n5"));
    }

    @Test
    void replacementIsRefusedIfNoOtherNodeReportsAShard() {
        GroupStatus.Builder first = group("n1", "n2", "n3");
        NodeStatus sharded = of(first).toBuilder()
                .setNode("n3")
                .setPlacement(Placement.newBuilder()
                        .setVersion(2)
                        .addGroups(PlacedGroup.newBuilder().setGroup("shard")))
                .build();

        assertRefused(node("n2", first), NodeState.remote(member("n3"), Optional.of(sharded)), down("n4"), down("n5"));
    }

    private static void assertRefused(NodeState... others) {
        assertThatThrownBy(() -> replaceN1(others))
                .hasMessageStartingWith(
                        "replacing n1 now would leave no quorum; start or repair the other nodes first");
    }

    private static void replaceN1(NodeState... others) {
        QuorumCheck.requireForReplacement("n1", new ClusterState(List.of(others)));
    }

    private static NodeState node(String id, GroupStatus.Builder... groups) {
        return NodeState.remote(
                member(id), Optional.of(of(groups).toBuilder().setNode(id).build()));
    }

    private static NodeState down(String id) {
        return NodeState.remote(member(id), Optional.empty());
    }

    private static NodeStatus of(GroupStatus.Builder... groups) {
        return NodeStatus.newBuilder()
                .addAllGroups(Stream.of(groups).map(GroupStatus.Builder::build).toList())
                .build();
    }

    private static GroupStatus.Builder group(String... nodes) {
        return GroupStatus.newBuilder()
                .setRole(Role.FOLLOWER)
                .addAllMembers(Stream.of(nodes).map(QuorumCheckTest::member).toList());
    }

    private static Member member(String id) {
        return Member.newBuilder().setId(id).build();
    }
}
