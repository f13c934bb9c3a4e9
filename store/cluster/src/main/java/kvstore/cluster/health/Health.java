package kvstore.cluster.health;

import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.ReplicaHealth;

/**
 * The health of one replica. The replica measures it, and sends it with each reply to a probe and with its status.
 *
 * @param store whether a file is corrupt, and whether that keeps entries from being applied
 * @param diskStalled whether a stage is {@linkplain Stalls#overdue overdue}
 * @param diskFull whether the free space is below the limit disk-refuse
 * @param isolated whether the client ports do not connect the replica to a quorum
 */
public record Health(ReplicaHealth store, boolean diskStalled, boolean diskFull, boolean isolated) {
    /** Reads the record from a reply to a probe. */
    public static Health of(ConfirmReply reply) {
        return new Health(reply.getHealth(), reply.getDiskStalled(), reply.getDiskFull(), reply.getQuorumUnreachable());
    }

    /**
     * Reads the record from a status. Free space and links count as healthy, because a replica keeps its data without
     * them; a status reports both in more detail for the whole node.
     */
    public static Health of(NodeStatus node, GroupStatus replica) {
        ReplicaHealth store = replica.hasDamage() ? ReplicaHealth.DAMAGED : ReplicaHealth.INTACT;
        return new Health(store, hasStalledDisk(node), false, false);
    }

    /** Returns whether a node's disk hangs. Its replicas share that disk, so all of them are stalled. */
    public static boolean hasStalledDisk(NodeStatus node) {
        return node.getGroupsList().stream().anyMatch(GroupStatus::getDiskStalled);
    }

    /** Returns a reply to a probe that carries this record. */
    public ConfirmReply.Builder toReply() {
        return ConfirmReply.newBuilder()
                .setHealth(store)
                .setDiskStalled(diskStalled)
                .setDiskFull(diskFull)
                .setQuorumUnreachable(isolated);
    }

    /** Reduces the record to its worst part. */
    public Fitness fitness() {
        if (store == ReplicaHealth.STALLED || diskStalled) {
            return Fitness.STALLED;
        }
        if (isolated) {
            return Fitness.ISOLATED;
        }
        return store != ReplicaHealth.INTACT || diskFull ? Fitness.IMPAIRED : Fitness.FIT;
    }

    /** Returns whether the replica can vote and acknowledge entries, which needs only its log. */
    public boolean countsForQuorum() {
        return !diskStalled;
    }

    /** Returns whether a learner with this health may become a voter. */
    public boolean allowsPromotion() {
        return countsForQuorum() && store == ReplicaHealth.INTACT;
    }

    /** Returns this record with good links, and with the given state of the disk. */
    Health localPart(boolean stalled) {
        return new Health(store, stalled, diskFull, false);
    }
}
