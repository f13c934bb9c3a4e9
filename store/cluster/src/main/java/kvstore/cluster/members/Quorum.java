package kvstore.cluster.members;

import java.util.Collection;
import java.util.List;
import kvstore.cluster.health.Health;
import kvstore.cluster.peers.Connectivity;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;

/**
 * Decides which nodes count toward a Raft group's quorum, from the statuses that they report. A node counts if the
 * group's configuration lists it as a voter, and its replica is {@link ReplicaState#WORKING}.
 *
 * <p>A replica's role does not show whether it votes: a learner without a leader reports {@code CANDIDATE}, and a voter
 * that has missed its promotion reports {@code SPARE}.
 */
public final class Quorum {
    private final String group;
    private final List<String> voters;

    /** Whether a replica can contribute to a quorum, or why not. */
    public enum ReplicaState {
        WORKING,
        /** The node has no replica, or one without a log, which is indistinguishable from a lost disk. */
        EMPTY,
        STOPPED,
        /** The node has not completed its join, and exits if the join fails. */
        JOINING;

        public static ReplicaState of(GroupStatus replica) {
            return switch (replica.getRole()) {
                case STOPPED -> STOPPED;
                case UNKNOWN -> JOINING;
                default -> replica.getWithoutLog() ? EMPTY : WORKING;
            };
        }
    }

    private Quorum(String group, List<String> voters) {
        this.group = group;
        this.voters = voters;
    }

    /** Returns the quorum of the configuration that a replica reports. */
    public static Quorum of(GroupStatus replica) {
        return new Quorum(
                replica.getGroup(),
                replica.getMembersList().stream()
                        .map(Member::getId)
                        .filter(id -> !replica.getSparesList().contains(id))
                        .toList());
    }

    /** Returns the IDs of the voters; empty if the replica has not received a configuration yet. */
    public List<String> voters() {
        return voters;
    }

    /** Returns the number of voters that form a majority. */
    public int size() {
        return voters.size() / 2 + 1;
    }

    /** Returns the state of this group's replica on a node. */
    public ReplicaState stateOn(NodeStatus node) {
        return node.getGroupsList().stream()
                .filter(replica -> replica.getGroup().equals(group))
                .findFirst()
                .map(ReplicaState::of)
                .orElse(ReplicaState.EMPTY);
    }

    /** Returns whether a reachable node counts toward the quorum. */
    public boolean counts(NodeStatus node) {
        return voters.contains(node.getNode())
                && stateOn(node) == ReplicaState.WORKING
                && Health.of(node).countsForQuorum();
    }

    /** Returns whether a reachable node counts toward the quorum, and could also serve the group's data. */
    public boolean countsAsFit(NodeStatus node) {
        return counts(node)
                && node.getGroupsList().stream()
                        .anyMatch(replica -> replica.getGroup().equals(group)
                                && Health.of(replica).isIntact());
    }

    /** Returns whether too few of these nodes count toward the quorum and reach each other. False if the voters are unknown. */
    public boolean isMissingAmong(Collection<NodeStatus> reachable) {
        List<String> working = reachable.stream()
                .filter(this::counts)
                .map(NodeStatus::getNode)
                .distinct()
                .toList();
        return !voters.isEmpty() && !new Connectivity(reachable).hasQuorum(working, size());
    }

    /**
     * Returns whether the nodes with these IDs would lack a quorum even if all their replicas worked. False if the voters
     * are unknown.
     */
    public boolean isImpossibleWith(Collection<String> nodes) {
        return !voters.isEmpty() && voters.stream().filter(nodes::contains).count() < size();
    }
}
