package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class DamageReportTest {
    private static final List<Member> MEMBERS = Stream.of("n1", "n2", "n3")
            .map(id -> Member.newBuilder().setId(id).build())
            .toList();
    private static final String PROBLEM =
            "n2 has a damaged replica of the cluster's data: sstable_7.db is corrupt; it is being repaired from n1";

    private final ClusterState state =
            new ClusterState(MEMBERS.stream().map(DamageReportTest::node).toList());

    @Test
    void statusNamesTheNodeTheGroupAndTheFile() {
        assertThat(ClusterProblems.of(state)).containsExactly(PROBLEM);
    }

    @Test
    void damagedReplicaAddsNoFaultTolerance() {
        assertThat(FaultTolerance.of(state).nodes()).isZero();
    }

    @Test
    void checkFailsInsteadOfWaitingForTheChecksum() {
        ClusterNodes nodes = new ClusterNodes() {
            @Override
            public Login login() {
                return Login.NONE;
            }

            @Override
            public ClusterState state() {
                return state;
            }

            @Override
            public <T> T ask(ClusterNodes.Question<T> question) {
                throw new AssertionError("the statuses suffice");
            }
        };

        assertThatThrownBy(new DataCheck(nodes, (through, group) -> 1, 1)::compare)
                .hasMessage(PROBLEM);
    }

    private static NodeState node(Member self) {
        GroupStatus.Builder replica = GroupStatus.newBuilder()
                .setGroup("a")
                .setLeader("n1")
                .addAllMembers(MEMBERS)
                .setRole(self.getId().equals("n1") ? GroupStatus.Role.LEADER : GroupStatus.Role.FOLLOWER);
        if (self.getId().equals("n2")) {
            replica.getDamageBuilder().setFile("sstable_7.db").setRepair("it is being repaired from n1");
        }
        return NodeState.remote(
                self,
                Optional.of(NodeStatus.newBuilder()
                        .setNode(self.getId())
                        .addGroups(replica)
                        .build()));
    }
}
