package kvstore.admin.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;

/**
 * The state of one node at one point in time.
 *
 * @param pid its process id; empty if it is not running, or if the id is unknown
 * @param status the status that it reported; empty if it is unreachable
 */
record NodeState(Member self, Place place, OptionalLong pid, Optional<NodeStatus> status) {
    /** Whether a node is local, and what its process and directory reveal. */
    enum Place {
        ELSEWHERE,
        HERE,
        /** Local, and unresponsive because it is overloaded. */
        HERE_AND_BUSY,
        /** Local and active, but not listening, because it is starting or exiting. */
        HERE_AND_NOT_LISTENING,
        /** Local, and suspended by a signal. */
        HERE_AND_PAUSED,
        /** Local, with a corrupt {@code NODE} file. */
        HERE_AND_DAMAGED,
        /** Has a loopback address, but no local directory. */
        GONE
    }

    /** Creates the state of a remote node, for which only its reported status is known. */
    static NodeState remote(Member self, Optional<NodeStatus> status) {
        OptionalLong pid =
                status.map(answer -> OptionalLong.of(answer.getPid())).orElse(OptionalLong.empty());
        return new NodeState(self, Place.ELSEWHERE, pid, status);
    }

    String name() {
        return NodeName.of(self.getId());
    }

    String address() {
        return self.getAddress();
    }

    /** Returns the node's zone; empty if it has none, or is unreachable. */
    String zone() {
        return status.map(NodeStatus::getZone).orElse("");
    }

    /** Returns a key that is equal for the nodes of one zone. A node without a zone forms its own. */
    String failureDomain() {
        return zone().isEmpty() ? self.getId() : "zone " + zone();
    }

    boolean isStopped() {
        return place != Place.ELSEWHERE && pid.isEmpty();
    }

    /** Returns the statuses of the node's replicas. Every node replicates the first group. */
    List<GroupStatus> groups() {
        return status.map(NodeStatus::getGroupsList).orElse(List.of());
    }

    /** Returns the ids of the peers that an injected network partition blocks. */
    List<String> cutOff() {
        return status.<List<String>>map(NodeStatus::getCutOffList).orElse(List.of());
    }

    /** Returns the number of groups that the node leads. */
    long leads() {
        return groups().stream()
                .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                .count();
    }

    /** Returns whether the node is reachable, and its join is in progress. */
    boolean isJoining() {
        return status.filter(NodeStatuses::isJoining).isPresent();
    }

    /** Returns whether a node is a cluster member. A joining node is not, even if it already knows the members. */
    static boolean belongs(NodeStatus status) {
        return !NodeStatuses.isJoining(status)
                && status.getGroupsList().stream()
                        .limit(1) // check only the first group, which every node hosts; shard replicas move
                        .allMatch(group -> RemovalRule.lists(group, status.getNode()));
    }
}
