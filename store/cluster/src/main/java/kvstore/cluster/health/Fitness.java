package kvstore.cluster.health;

/** How well a replica can serve its group, from best to worst; see {@link Health#fitness}. */
public enum Fitness {
    FIT,

    /** Some requests would fail, because a file is corrupt or the disk is nearly full. */
    IMPAIRED,

    /** The client ports do not connect the replica to a quorum. */
    ISOLATED,

    /** The replica does not store or apply entries, so all writes would block. */
    STALLED;

    public boolean isBetterThan(Fitness other) {
        return compareTo(other) < 0;
    }
}
