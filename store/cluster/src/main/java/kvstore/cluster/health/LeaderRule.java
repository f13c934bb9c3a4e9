package kvstore.cluster.health;

import java.time.Duration;
import java.util.List;
import kvstore.cluster.contacts.ClusterTiming;

/**
 * Decides whether a leader stays. Overload stalls the logs and links of all nodes alike, so a leader is compared with
 * its followers in those respects, and resigns only if they have long been better off.
 */
public final class LeaderRule {
    private static final int MAX_DOUBLINGS = 6;

    private LeaderRule() {}

    public enum Decision {
        STAY,
        /** Transfer leadership to a voter that {@linkplain #isImprovement is an improvement}. */
        TRANSFER_TO_FITTER,
        /** Transfer leadership to a voter that the leader cannot reach on its client port, and that may reach a quorum. */
        TRANSFER_TO_UNREACHABLE,
        /** Cause an election. A transfer would need the leader's disk. */
        WITHHOLD_HEARTBEATS
    }

    /**
     * How a replica compares with the other voters.
     *
     * @param inFsync whether a quorum of followers has long been waiting for its fsync
     * @param inApply for how long a quorum of followers has been past the entry that it is applying
     * @param inRead for how long one of its reads has hung while the disks of a quorum worked
     */
    public record Lag(boolean inFsync, Duration inApply, Duration inRead) {
        public static final Lag NONE = new Lag(false, Duration.ZERO, Duration.ZERO);
    }

    /**
     * A leader's lack of a quorum on the client ports. Raft does not notice it, because Raft has its own port.
     *
     * @param length zero if there is a quorum
     * @param transfers the number of transfers that this node has tried since it last had one
     */
    public record Isolation(Duration length, int transfers) {
        public static final Isolation NONE = new Isolation(Duration.ZERO, 0);
    }

    /**
     * Returns what a leader does now.
     *
     * @param successors the fitness of each voter that is reachable and up to date
     */
    public static Decision decide(
            Health own, Lag lag, Isolation isolation, List<Fitness> successors, ClusterTiming timing) {
        if (lag.inFsync || lag.inApply.compareTo(resignationDelay(timing)) > 0) {
            return Decision.WITHHOLD_HEARTBEATS;
        }
        Fitness standing = standing(own, lag, timing);
        if (successors.stream().anyMatch(successor -> isImprovement(successor, standing))) {
            return Decision.TRANSFER_TO_FITTER;
        }
        // The next leader may be isolated too, so these transfers back off exponentially.
        Duration delay = timing.failoverTimeout().multipliedBy(1L << Math.min(isolation.transfers, MAX_DOUBLINGS));
        return isolation.length.compareTo(delay) > 0 ? Decision.TRANSFER_TO_UNREACHABLE : Decision.STAY;
    }

    /** Returns the fitness that a successor must exceed. It leaves out the faults that overload causes on all nodes. */
    public static Fitness standing(Health own, Lag lag, ClusterTiming timing) {
        return own.localPart(lag.inRead.compareTo(resignationDelay(timing)) > 0).fitness();
    }

    /**
     * Returns whether a successor is strictly fitter, so that leadership cannot circle. An isolated voter would resign in
     * turn, so it is no improvement even for a stalled leader.
     */
    public static boolean isImprovement(Fitness successor, Fitness standing) {
        return successor.isBetterThan(standing) && successor != Fitness.ISOLATED;
    }

    /** Returns how long a stalled leader waits once a quorum is better off, because disks do not all recover at once. */
    public static Duration resignationDelay(ClusterTiming timing) {
        return timing.unreachableTimeout().multipliedBy(2);
    }
}
