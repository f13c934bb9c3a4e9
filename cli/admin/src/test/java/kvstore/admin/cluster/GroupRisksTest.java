package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import org.junit.jupiter.api.Test;

class GroupRisksTest {
    private static final List<String> GROUPS = List.of("first", "a", "b", "c");

    /** Uses four shards led by n1, with the given voters. Nodes in upper case are reachable. */
    private static GroupRisks risks(String nodes, String... voters) {
        return risks(replica -> replica, nodes, voters);
    }

    private static GroupRisks risks(UnaryOperator<GroupStatus.Builder> onFollowers, String nodes, String... voters) {
        List<GroupStatus> groups = new ArrayList<>();
        for (int i = 0; i < voters.length; i++) {
            groups.add(GroupStatus.newBuilder()
                    .setGroup(GROUPS.get(i))
                    .setRole(Role.LEADER)
                    .addAllMembers(Stream.of(voters[i].split(" ", -1))
                            .map(GroupRisksTest::member)
                            .toList())
                    .build());
        }
        Placement.Builder placement = Placement.newBuilder().setVersion(1);
        for (int i = 1; i < voters.length; i++) {
            placement.addGroups(PlacedGroup.newBuilder()
                    .setGroup(GROUPS.get(i))
                    .setFirstSlot(100 * i)
                    .setSlots(100));
        }
        return new GroupRisks(new ClusterState(Stream.of(nodes.split(" ", -1))
                .map(node -> {
                    NodeStatus.Builder status = NodeStatus.newBuilder().setPlacement(placement);
                    if (node.equals("N1")) {
                        status.addAllGroups(groups);
                    } else {
                        groups.forEach(group -> status.addGroups(
                                onFollowers.apply(group.toBuilder().setRole(Role.FOLLOWER))));
                    }
                    return NodeState.remote(
                            member(node), node.startsWith("N") ? Optional.of(status.build()) : Optional.empty());
                })
                .toList()));
    }

    private static Member member(String name) {
        return Member.newBuilder().setId(name.toLowerCase(Locale.ROOT) + "-1").build();
    }

    @Test
    void noWarningWhileEveryGroupCanLoseANode() {
        assertThat(risks("N1 N2 N3", "n1 n2 n3").problems()).isEmpty();
        assertThat(risks("N1 N2 N3 N4 n5", "n1 n2 n3 n4 n5", "n1 n2 n3", "n2 n3 n4")
                        .problems())
                .isEmpty();
        assertThat(risks("N1", "n1").problems()).isEmpty();
    }

    @Test
    void lostQuorumIsReportedBeforeTheLeaderStepsDown() {
        assertThat(risks("N1 n2 n3", "n1 n2 n3").problems())
                .containsExactly("quorum is lost for the cluster: n2 is missing, and n3 is missing");
    }

    @Test
    void groupsWithTheSameTroubleShareALine() {
        assertThat(risks("N1 N2 N3 n4", "n1 n2 n3", "n1 n2 n4", "n1 n3 n4", "n1 n2 n3")
                        .problems())
                .containsExactly("slots 100 to 199 and slots 200 to 299 would lose quorum if one more node failed:"
                        + " n4 is missing; replace or remove it if it does not come back");
        assertThat(risks("N1 N2 N3 n4", "n1 n2 n4", "n1 n2 n4", "n1 n3 n4", "n1 n2 n3")
                        .problems())
                .containsExactly("3 of 4 Raft groups (the cluster metadata, slots 100 to 199, slots 200 to 299)"
                        + " would lose quorum if one more node failed: n4 is missing;"
                        + " replace or remove it if it does not come back");
    }

    @Test
    void aCopyOnANodeThatHasLeftIsNamed() {
        GroupRisks risks = risks("N1 N2 N3", "n1 n2 n3", "n1 n2 n4");

        assertThat(risks.problems())
                .containsExactly("slots 100 to 199 would lose quorum if one more node failed: n4 has left the"
                        + " cluster but still counts as a voter; new replicas are created automatically");
    }

    @Test
    void stoppedReplicaDoesNotCountTowardTheQuorum() {
        assertThat(risks(replica -> replica.setRole(Role.STOPPED), "N1 N2 N3", "n1 n2 n3")
                        .problems())
                .singleElement()
                .asString()
                .contains("n2 has a stopped replica");
    }

    @Test
    void nodeWithAStalledDiskDoesNotCountTowardTheQuorum() {
        assertThat(risks(replica -> replica.setDiskStalled(true), "N1 N2 N3", "n1 n2 n3")
                        .problems())
                .singleElement()
                .asString()
                .contains("n2 has a disk that does not respond");
    }

    @Test
    void nodeOutsideTheClusterDoesNotCountAsAHostForNewReplicas() {
        assertThat(risks("N1 N2 n3", "n1 n2", "n1 n2").problems())
                .singleElement()
                .asString()
                .endsWith("'kv cluster add' adds another one");
    }

    @Test
    void twoCopiesAreTooFew() {
        assertThat(risks("N1 N2", "n1 n2", "n1 n2").problems())
                .containsExactly("the cluster metadata and slots 100 to 199 would lose quorum if one more node failed:"
                        + " only 2 nodes have their data; 'kv cluster add' adds another one");
    }
}
