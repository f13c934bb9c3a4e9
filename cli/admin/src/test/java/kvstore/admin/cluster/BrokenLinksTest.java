package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.LinkFault.Cause;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

/** How broken links appear in the status, and reduce the fault tolerance. */
class BrokenLinksTest {
    private final Map<Integer, NodeStatus.Builder> nodes = new LinkedHashMap<>();

    private static String id(int node) {
        return "n" + node + "-00000" + node;
    }

    private static Member member(int node) {
        return Member.newBuilder()
                .setId(id(node))
                .setAddress("10.0.0." + node + ":7401")
                .build();
    }

    /** Adds a group that its first voter leads. */
    private void group(String name, int... voters) {
        for (int voter : voters) {
            nodes.computeIfAbsent(
                            voter,
                            first -> NodeStatus.newBuilder().setNode(id(voter)).setResponsiveMillis(60_000))
                    .addGroupsBuilder()
                    .setGroup(name)
                    .setLeader(id(voters[0]))
                    .setRole(voter == voters[0] ? GroupStatus.Role.LEADER : GroupStatus.Role.FOLLOWER)
                    .addAllMembers(IntStream.of(voters)
                            .mapToObj(BrokenLinksTest::member)
                            .toList());
        }
    }

    private LinkFault.Builder block(int source, int target) {
        return Objects.requireNonNull(nodes.get(source))
                .addLinkFaultsBuilder()
                .setSource(id(source))
                .setTarget(id(target))
                .setPort(LinkFault.Port.RAFT)
                .setAddress("10.0.0." + target + ":7601")
                .setCause(Cause.CONNECT_TIMEOUT);
    }

    private ClusterState state(Integer... unreachable) {
        return new ClusterState(nodes.entrySet().stream()
                .map(node -> NodeState.remote(
                        member(node.getKey()),
                        List.of(unreachable).contains(node.getKey())
                                ? Optional.empty()
                                : Optional.of(node.getValue().build())))
                .toList());
    }

    @Test
    void nodeThatIsCutOffForItsReleaseAddsNoTolerance() {
        group("a", 1, 2, 3);
        List.of(1, 2).forEach(node -> Objects.requireNonNull(nodes.get(node)).setLogVersion(ClusterVersion.OLDEST));

        assertThat(FaultTolerance.of(state()).nodes()).isZero();
    }

    @Test
    void closedPortBetweenFollowersIsAProblemAndLeavesNoTolerance() {
        group("a", 1, 2, 3);
        block(2, 3);

        ClusterReport report = ClusterReport.of(state());

        assertThat(report.problems())
                .containsExactly(
                        "n2 cannot reach the Raft port of n3 at 10.0.0.3:7601: the connection attempt timed out;"
                                + " check that the firewall allows this port");
        assertThat(report.tolerance()).isEqualTo("tolerates: 0 node failures");
        assertThat(report.json().replace('"', '\''))
                .contains(
                        "'broken_links':[{'to':'n3','port':'raft','address':'10.0.0.3:7601','cause':'connect_timeout'}]");
    }

    @Test
    void followerThatTheLeaderCannotReachDoesNotAdviseWaitingForAnElection() {
        group("a", 1, 2, 3);
        block(1, 2);
        Objects.requireNonNull(nodes.get(2))
                .getGroupsBuilder(0)
                .clearLeader()
                .setElecting(true)
                .setTrouble("the nodes are electing a leader; try again in a moment");

        assertThat(ClusterReport.of(state()).problems())
                .singleElement()
                .asString()
                .startsWith("n1 cannot reach the Raft port of n2");
    }

    @Test
    void onlyAnEndOfTheBrokenLinkMayRestart() {
        group("a", 1, 2, 3);
        block(2, 3);
        GroupStatus group = Objects.requireNonNull(nodes.get(1)).getGroups(0);

        assertThat(state().lacksQuorumWithout(id(1), group)).isTrue();
        assertThat(state().lacksQuorumWithout(id(2), group)).isFalse();
    }

    @Test
    void brokenLinkAffectsOnlyTheGroupsOfBothNodes() {
        group("metadata", 1, 2, 3, 4, 5);
        block(3, 4);
        assertThat(FaultTolerance.of(state()).nodes()).isEqualTo(1);
        group("a", 1, 2, 3);
        assertThat(FaultTolerance.of(state()).nodes()).isEqualTo(1);
        group("b", 3, 4, 5);
        assertThat(FaultTolerance.of(state()).nodes()).isZero();
    }

    @Test
    void faultIsIgnoredWhileEitherNodeHasJustResumed() {
        group("a", 1, 2, 3);
        block(2, 3);
        block(3, 1);
        Objects.requireNonNull(nodes.get(3)).setResponsiveMillis(500);

        assertThat(ClusterReport.of(state()).problems()).isEmpty();
        assertThat(FaultTolerance.of(state()).nodes()).isEqualTo(1);
    }

    @Test
    void linkToAnUnreachableNodeIsReportedUnlessAStoppedProcessExplainsIt() {
        group("a", 1, 2, 3);
        block(1, 3).setCause(Cause.REFUSED);
        block(2, 3).setCause(Cause.LARGE_PACKETS);

        assertThat(state(3).linkFaults()).extracting(LinkFault::getCause).containsExactly(Cause.LARGE_PACKETS);
    }
}
