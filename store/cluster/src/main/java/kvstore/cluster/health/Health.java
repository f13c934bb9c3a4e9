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
    private static final Health FIT = new Health(ReplicaHealth.INTACT, false, false, false);
    private static final Health DAMAGED = new Health(ReplicaHealth.DAMAGED, false, false, false);

    /** Reads the record from a reply to a probe. */
    public static Health of(ConfirmReply reply) {
        return new Health(reply.getHealth(), reply.getDiskStalled(), reply.getDiskFull(), reply.getQuorumUnreachable());
    }

    /** Reads the record from a replica's status. */
    public static Health of(GroupStatus replica) {
        Health reported = replica.hasHealth()
                ? of(replica.getHealth())
                : new Health(ReplicaHealth.INTACT, replica.getDiskStalled(), false, false);
        // A replica that has not started, or whose log is corrupt, has no store that would report the damage.
        return replica.hasDamage() ? reported.worst(DAMAGED) : reported;
    }

    /** Returns the worst of each part among a node's replicas, which share its disk and its links. */
    public static Health of(NodeStatus node) {
        return node.getGroupsList().stream().map(Health::of).reduce(FIT, Health::worst);
    }

    private Health worst(Health other) {
        return new Health(
                store.compareTo(other.store) > 0 ? store : other.store,
                diskStalled || other.diskStalled,
                diskFull || other.diskFull,
                isolated || other.isolated);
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

    /**
     * Returns whether the replica can vote and has all its data, so that it may be promoted, repair another replica, or
     * outlast one. It keeps its data without free space or links.
     */
    public boolean isIntact() {
        return countsForQuorum() && store == ReplicaHealth.INTACT;
    }

    /** Returns whether a node may receive a replica or a vote. Its free space is compared with each replica's size. */
    public boolean allowsPlacement() {
        return !diskStalled;
    }

    /** Returns whether a node can store a new term, and thus learn of the leader to which it forwards requests. */
    public boolean followsLeader() {
        return !diskStalled;
    }

    /** Returns this record with good links, and with the given state of the disk. */
    Health localPart(boolean stalled) {
        return new Health(store, stalled, diskFull, false);
    }
}
