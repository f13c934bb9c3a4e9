package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreState;
import org.junit.jupiter.api.Test;

/** The status of a cluster in the middle of an upgrade or a restore. */
class TransitionsTest {
    private static final List<Member> MEMBERS = IntStream.rangeClosed(1, 3)
            .mapToObj(n -> Member.newBuilder()
                    .setId("n" + n + "-00000" + n)
                    .setAddress("10.0.0." + n + ":7401")
                    .build())
            .toList();

    private final List<NodeStatus.Builder> nodes = MEMBERS.stream()
            .map(member -> NodeStatus.newBuilder().setNode(member.getId()).setLogVersion(ClusterVersion.NEWEST))
            .toList();

    @Test
    void olderNodeIsHealthyUntilTheVersionRises() {
        addGroup("first", RestoreState.newBuilder());
        nodes.getLast().setSoftware("0.8.0").setLogVersion(ClusterVersion.OLDEST);
        nodes.forEach(node -> node.getFormatBuilder().setRequiredLogVersion(ClusterVersion.OLDEST));
        assertThat(ClusterReport.of(state()).problems()).isEmpty();
        assertThat(FaultTolerance.of(state()).nodes()).isOne();

        nodes.getFirst()
                .getFormatBuilder()
                .setRequiredLogVersion(ClusterVersion.NEWEST)
                .setOldestRelease("0.9.0");

        assertThat(ClusterReport.of(state()).problems())
                .containsExactly("node n3 runs release 0.8.0, which is below the cluster version, so it is cut off;"
                        + " start it with 0.9.0 or later");
        assertThat(FaultTolerance.of(state()).nodes()).isZero();
        assertThat(state().lacksQuorumWithout(
                                MEMBERS.get(1).getId(), state().groups().getFirst()))
                .isTrue();
    }

    @Test
    void committedRestoreNamesItsOpenShardsAndCannotBeAbandoned() {
        RestoreState.Builder loaded =
                RestoreState.newBuilder().setPlan(RestorePlan.newBuilder().setBackupName("nightly"));
        addGroup("metadata", loaded.clone().setCommitted(true));
        addGroup("a", loaded);
        addGroup("b", loaded.clone().setFinished(true));
        nodes.getFirst()
                .getPlacementBuilder()
                .setVersion(1)
                .addGroupsBuilder()
                .setGroup("a")
                .setSlots(100);
        nodes.getFirst()
                .getPlacementBuilder()
                .addGroupsBuilder()
                .setGroup("b")
                .setFirstSlot(100)
                .setSlots(100);

        assertThat(ClusterReport.of(state()).problems())
                .contains("the restore of nightly is committed, and finishes by itself once every Raft group has a"
                        + " leader; already served are slots 100 to 199")
                .noneMatch(problem -> problem.contains("--abandon") || problem.contains("serves no clients"));
    }

    /** Adds a group that n1 leads. */
    private void addGroup(String name, RestoreState.Builder restore) {
        nodes.forEach(node -> node.addGroupsBuilder()
                .setGroup(name)
                .setLeader(MEMBERS.getFirst().getId())
                .setRole(node.getNode().startsWith("n1") ? GroupStatus.Role.LEADER : GroupStatus.Role.FOLLOWER)
                .addAllMembers(MEMBERS)
                .setRestore(restore));
    }

    private ClusterState state() {
        return new ClusterState(IntStream.range(0, nodes.size())
                .mapToObj(i -> NodeState.remote(
                        MEMBERS.get(i), Optional.of(nodes.get(i).build())))
                .toList());
    }
}
