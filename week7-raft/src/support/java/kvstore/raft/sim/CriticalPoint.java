package kvstore.raft.sim;

import java.util.List;
import java.util.Objects;
import kvstore.raft.Members;
import kvstore.raft.Role;
import kvstore.raft.Status;

/**
 * A critical point at which a node has made a decision that other nodes do not know yet. Faults are most harmful there.
 */
enum CriticalPoint {
    /** The node has incremented its term and is requesting votes. */
    CAMPAIGNS,
    /** The node has won an election. */
    ELECTED,
    /** Another node has recognized this node as its leader. */
    FOLLOWED,
    /** The node has committed an entry. */
    COMMITS,
    /** The membership in the node's log has changed. */
    CHANGES_MEMBERS;

    /** An immutable record of a node's progress. Unlike {@link Status}, it is not a live view. */
    record Stage(Role role, long followers, long commit, Members members) {
        /** Captures the progress of a running node. */
        static Stage of(Host host, SimulatedCluster world) {
            Status status = Objects.requireNonNull(host.status());
            long followers = world.hosts().stream()
                    .map(Host::status)
                    .filter(other -> other != null
                            && other.role() == Role.FOLLOWER
                            && host.name().equals(other.leader()))
                    .count();
            return new Stage(
                    status.role(), followers, status.commit(), status.log().members());
        }
    }

    /** Returns the critical points used in runs of a profile. */
    static List<CriticalPoint> of(Profile profile) {
        return profile.isAbout(Fault.CHANGES)
                ? List.of(COMMITS, CHANGES_MEMBERS)
                : List.of(CAMPAIGNS, ELECTED, FOLLOWED, COMMITS);
    }

    /** Returns whether this point occurs repeatedly during one leadership. */
    boolean recurs() {
        return this == COMMITS || this == CHANGES_MEMBERS;
    }

    boolean isBetween(Stage before, Stage after) {
        return switch (this) {
            case CAMPAIGNS -> before.role != Role.CANDIDATE && after.role == Role.CANDIDATE;
            case ELECTED -> before.role != Role.LEADER && after.role == Role.LEADER;
            case FOLLOWED -> before.followers < after.followers;
            case COMMITS -> before.commit < after.commit;
            case CHANGES_MEMBERS -> !before.members.equals(after.members);
        };
    }
}
