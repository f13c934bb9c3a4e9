package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import kvstore.admin.cluster.ClusterPicture.Copy;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

class ClusterPictureTest {
    private final ClusterState state = new ClusterState(List.of(
            answering(1, copy("a", Role.LEADER, 20, 1, 2, 3), copy("b", Role.FOLLOWER, 7, 1, 2)),
            answering(2, copy("a", Role.FOLLOWER, 15, 1, 2, 3), copy("b", Role.LEADER, 7, 1, 2)),
            NodeState.remote(member(3), Optional.empty())));

    @Test
    void replicasShowRoleAndLagAndAnUnreachableNodeOnlyItsGroups() {
        ClusterPicture picture = ClusterPicture.of(state);

        assertThat(picture.groups().get(0).copies())
                .containsExactly(
                        new Copy(0, "leader", 2, 0), new Copy(1, "follower", 2, 5), new Copy(2, "silent", 0, 0));
        assertThat(picture.groups().get(1).copies())
                .containsExactly(new Copy(0, "follower", 2, 0), new Copy(1, "leader", 2, 0));
    }

    @Test
    void theProblemsAreThoseOfTheStatus() {
        assertThat(ClusterPicture.of(state).problems())
                .isNotEmpty()
                .isEqualTo(ClusterReport.of(state).problems());
    }

    private static Member member(int number) {
        return Member.newBuilder()
                .setId("n" + number + "-00000" + number)
                .setAddress("10.0.0." + number + ":7401")
                .build();
    }

    private static GroupStatus copy(String group, Role role, long applied, int... members) {
        GroupStatus.Builder copy = GroupStatus.newBuilder()
                .setGroup(group)
                .setRole(role)
                .setTerm(2)
                .setCommitted(applied)
                .setApplied(applied);
        for (int number : members) {
            copy.addMembers(member(number));
        }
        return copy.build();
    }

    private static NodeState answering(int number, GroupStatus... groups) {
        return NodeState.remote(
                member(number),
                Optional.of(NodeStatus.newBuilder()
                        .setNode(member(number).getId())
                        .addAllGroups(List.of(groups))
                        .build()));
    }
}
