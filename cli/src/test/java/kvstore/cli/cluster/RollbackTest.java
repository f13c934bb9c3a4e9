package kvstore.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

class RollbackTest {
    @Test
    void newestFormatOfAnyNodeCounts() {
        ClusterReport report = report(Role.LEADER, node(4, false), node(7, false), NodeStatus.newBuilder());

        assertThat(report.rollback()).isEqualTo("rollback: to r7 or later; format changes are automatic");
        assertThat(report.json())
                .contains("\"rollback_release\":\"r7\",\"rollback_log_version\":7,\"format_held\":false");
    }

    @Test
    void releaseIsUnknownIfAllNodesAreOlder() {
        ClusterReport report = report(Role.LEADER, NodeStatus.newBuilder());

        assertThat(report.rollback()).startsWith("rollback: unknown");
        assertThat(report.json()).contains("\"rollback_release\":null");
    }

    @Test
    void releaseIsQualifiedWithoutALeader() {
        assertThat(report(Role.CANDIDATE, node(4, false)).rollback()).contains("according to the reachable nodes");
    }

    @Test
    void partialHoldCountsAndCausesAWarning() {
        ClusterReport report = report(Role.LEADER, node(4, false), node(4, true));

        assertThat(report.rollback()).endsWith("format changes are held");
        assertThat(report.warnings()).anyMatch(warning -> warning.contains("held only by n2;"));
    }

    @Test
    void olderNodeDoesNotMakeAHoldPartial() {
        assertThat(report(Role.LEADER, node(4, true), NodeStatus.newBuilder()).warnings())
                .isEmpty();
    }

    private static NodeStatus.Builder node(int logVersion, boolean held) {
        return NodeStatus.newBuilder()
                .setFormat(FormatStatus.newBuilder()
                        .setRequiredLogVersion(logVersion)
                        .setOldestRelease("r" + logVersion)
                        .setHeld(held));
    }

    private static ClusterReport report(Role ofFirst, NodeStatus.Builder... statuses) {
        List<NodeState> nodes = new ArrayList<>();
        for (NodeStatus.Builder status : statuses) {
            Member self = Member.newBuilder()
                    .setId("n" + (nodes.size() + 1) + "-000000")
                    .build();
            status.setNode(self.getId())
                    .addGroups(GroupStatus.newBuilder()
                            .setRole(nodes.isEmpty() ? ofFirst : Role.FOLLOWER)
                            .addMembers(self));
            nodes.add(NodeState.remote(self, Optional.of(status.build())));
        }
        return ClusterReport.of(new ClusterState(nodes));
    }
}
