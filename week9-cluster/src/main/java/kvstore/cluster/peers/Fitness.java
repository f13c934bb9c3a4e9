package kvstore.cluster.peers;

import kvstore.cluster.v1.ConfirmReplyOrBuilder;
import kvstore.cluster.v1.ReplicaHealth;

/**
 * How well a replica could lead its group, from best to worst. It is derived from the health record that the replica
 * sends with each reply to a probe. A part that an older release does not report counts as healthy.
 */
public enum Fitness {
    FIT,

    /** Some requests would fail, because a file is corrupt or the disk is nearly full. */
    IMPAIRED,

    /** The client ports do not connect the replica to a quorum. */
    ISOLATED,

    /** The replica does not store or apply entries, so all writes would block. */
    STALLED;

    public static Fitness of(ConfirmReplyOrBuilder health) {
        if (health.getHealth() == ReplicaHealth.STALLED || health.getDiskStalled()) {
            return STALLED;
        }
        if (health.getQuorumUnreachable()) {
            return ISOLATED;
        }
        return health.getHealth() != ReplicaHealth.INTACT || health.getDiskFull() ? IMPAIRED : FIT;
    }

    public boolean isBetterThan(Fitness other) {
        return compareTo(other) < 0;
    }
}
