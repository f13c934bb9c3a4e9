package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first letter of a node's name is its zone, except that {@code n} means none. */
class FaultToleranceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1 n2 n3 n4       | '' | n1 n2 n3                  | 1 node failure
            n1 n2 n3 n4 n5    | n5 | n1 n2 n3 n4 n5            | 1 node failure
            n1 n2 n3 n4 n5    | '' | n1 n2 n3 n4 n5, n1 n2 n3  | 1 node failure
            n1 n2 n3 n4 n5    | n1 | n1 n2 n3 n4 n5, n1 n2 n3  | 0 node failures
            n1 n2 n3 n4       | n4 | n1 n2 n3, n4              | 0 node failures
            a1 a2 a3 b1 b2 c1 | '' | a1 a2 a3 b1 b2            | 2 node failures, 0 zone failures
            a1 a2 a3 b1 b2 c1 | '' | a1 a2 b1 b2 c1            | 2 node failures, 1 zone failure
            a1 a2 a3 b1 b2 c1 | c1 | a1 a2 b1 b2 c1            | 1 node failure, 0 zone failures
            a1 b1 c1 d1 e1    | '' | a1 b1 c1 d1 e1            | 2 node failures, 2 zone failures
            """)
    void weakestGroupDecides(String nodes, String down, String groups, String tolerance) {
        assertThat(ClusterReport.of(state(nodes, down, groups)).tolerance()).isEqualTo("tolerates: " + tolerance);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1 n2 n3 n4 n5    | n1 n2 n3 n4 n5 | 3 | 1 node failure
            n1 n2 n3 n4 n5    | n1 n2 n3 n4 n5 | 5 | 2 node failures
            n1 n2 n3 n4       | n1 n2 n3       | 5 | 1 node failure
            a1 a2 b1 b2       | a1 a2 b1       | 3 | 1 node failure, 0 zone failures
            a1 a2 a3 b1 b2 c1 | a1 a2 b1 b2 c1 | 3 | 1 node failure, 1 zone failure
            a1 a2 a3 b1 b2 c1 | a1 a2 b1 b2 c1 | 5 | 2 node failures, 1 zone failure
            a1 a2 a3 b1 c1    | a1 b1 c1       | 5 | 1 node failure, 0 zone failures
            """)
    void toleranceAfterShardingIsPredicted(String nodes, String voters, int replicas, String tolerance) {
        assertThat(FaultTolerance.afterSharding(state(nodes, "", voters), replicas)
                        .describe())
                .isEqualTo(tolerance);
    }

    @Test
    void tableAndJsonShowZonesAndTolerance() {
        ClusterReport report = ClusterReport.of(state("a1 b1 c1", "", "a1 b1 c1"));

        assertThat(report.table().get(0)).endsWith("redis  zone");
        assertThat(report.table().get(2)).endsWith("  b");
        assertThat(report.json()).contains("\"tolerated_node_failures\":1,\"tolerated_zone_failures\":1");
        assertThat(ClusterReport.of(state("n1", "", "n1")).json()).contains("\"tolerated_zone_failures\":null");
    }

    @Test
    void zoneWithAQuorumIsAWarningOnlyIfThereAreThreeZones() {
        assertThat(warnings(state("a1 a2 b1 c1", "", "a1 a2 b1")))
                .singleElement()
                .asString()
                .startsWith("the cluster would lose quorum if zone a failed");
        assertThat(warnings(state("a1 b1 b2 c1", "", "a1 b1 c1, a1 b1 b2")))
                .singleElement()
                .asString()
                .startsWith("1 of 2 Raft groups would lose quorum if zone b failed");
        assertThat(warnings(state("a1 a2 b1 c1", "", "a1 b1 c1"))).isEmpty();
        assertThat(warnings(state("a1 a2 b1 b2", "", "a1 a2 b1"))).isEmpty();
    }

    @Test
    void unshardedClusterWarnsWhenASecondCopyNoLongerFits() {
        assertThat(warnings(withDisks(state("n1 n2 n3", "", "n1 n2 n3"), 40)))
                .singleElement()
                .asString()
                .contains("too full to be sharded", "free up 20", " on n3");
        assertThat(warnings(withDisks(state("n1 n2 n3", "", "n1 n2 n3"), 60))).isEmpty();
        assertThat(warnings(withDisks(state("n1 n2 n3", "", "n1 n2 n3, n1 n2 n3"), 40)))
                .isEmpty();
    }

    @Test
    void removalWarnsOnlyIfItHasLoweredTheZoneTolerance() {
        FaultTolerance before = FaultTolerance.of(state("a1 a2 b1 c1", "", "a1 b1 c1"));
        FaultTolerance withoutA1 = FaultTolerance.of(state("a2 b1 c1", "", "a2 b1 c1"));
        FaultTolerance withoutC1 = FaultTolerance.of(state("a1 a2 b1", "", "a1 a2 b1"));

        assertThat(withoutA1.zoneWarningSince(before)).isEmpty();
        assertThat(withoutC1.zoneWarningSince(before))
                .get()
                .asString()
                .startsWith("the cluster now tolerates 0 zone failures instead of 1;");
    }

    private static List<String> warnings(ClusterState state) {
        return ClusterReport.of(state).warnings();
    }

    /** Gives each node 60 MB of data. */
    private static ClusterState withDisks(ClusterState state, long freeMegabytes) {
        return new ClusterState(state.nodes().stream()
                .map(node -> NodeState.remote(
                        node.self(),
                        node.status()
                                .map(status -> status.toBuilder()
                                        .setDiskSizeBytes(1 << 30)
                                        .setDiskBytes(60 << 20)
                                        .setDiskFreeBytes(freeMegabytes << 20)
                                        .build())))
                .toList());
    }

    /** @param groups the voters of each group, starting with the first group */
    private static ClusterState state(String nodes, String down, String groups) {
        return new ClusterState(Stream.of(nodes.split(" ", -1))
                .map(node -> NodeState.remote(
                        member(node), node.equals(down) ? Optional.empty() : Optional.of(status(node, groups))))
                .toList());
    }

    private static NodeStatus status(String node, String groups) {
        NodeStatus.Builder status = NodeStatus.newBuilder()
                .setNode(member(node).getId())
                .setZone(node.startsWith("n") ? "" : node.substring(0, 1));
        Placement.Builder placement = Placement.newBuilder();
        String[] all = groups.split(", ", -1);
        for (int i = 0; i < all.length; i++) {
            List<Member> voters = Stream.of(all[i].split(" ", -1))
                    .map(FaultToleranceTest::member)
                    .toList();
            if (voters.contains(member(node))) {
                status.addGroups(GroupStatus.newBuilder()
                        .setGroup("g" + i)
                        .setRole(GroupStatus.Role.FOLLOWER)
                        .addAllMembers(voters));
            }
            if (i > 0) {
                placement.addGroups(PlacedGroup.newBuilder().setGroup("g" + i));
            }
        }
        return status.setPlacement(placement).build();
    }

    private static Member member(String name) {
        return Member.newBuilder().setId(name + "-000001").build();
    }
}
