package kvstore.cluster.peers;

import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmReplyOrBuilder;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.ReplicaHealth;

/**
 * How well a replica can serve its group, from best to worst. It is derived from the health record that the replica
 * sends with each reply to a probe, and with its status.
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

    /**
     * Returns the fitness of a replica according to its node's status. Free space and links are left out, because a
     * replica keeps its data without them.
     */
    public static Fitness of(NodeStatus node, GroupStatus replica) {
        return of(ConfirmReply.newBuilder()
                .setHealth(replica.hasDamage() ? ReplicaHealth.DAMAGED : ReplicaHealth.INTACT)
                .setDiskStalled(hasStalledDisk(node)));
    }

    /** Returns whether a node's disk hangs. Its replicas share that disk, so all of them are stalled. */
    public static boolean hasStalledDisk(NodeStatus node) {
        return node.getGroupsList().stream().anyMatch(GroupStatus::getDiskStalled);
    }

    public boolean isBetterThan(Fitness other) {
        return compareTo(other) < 0;
    }
}
