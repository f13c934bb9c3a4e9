package kvstore.raft.sim;

/** The kinds of injected faults, each with the range of its rate. Times are in election timeouts. */
enum Fault {
    /** The mean time between power failures of a node. */
    CRASHES(50, 3, 8),
    /** The percentage of crashes that are replaced by a full disk. */
    FULL_DISKS(30, 30, 60),
    /** The percentage of messages that need a save and at which the receiver loses power. */
    LOST_SAVES(30, 3, 25),
    /**
     * The percentage of new leaders that are disrupted early. Most bugs appear when a leader leaves work unfinished.
     */
    SHORT_REIGNS(50, 20, 80),
    /** The mean time between network partitions. */
    PARTITIONS(50, 1, 5),
    /** The mean time between pauses of a node. */
    PAUSES(20, 3, 10),
    /** The percentage of messages that are lost. */
    LOSSES(40, 2, 20),
    /** The percentage of messages that are duplicated. */
    DUPLICATES(40, 5, 30),
    /**
     * The percentage of messages that are delayed by up to three timeouts. Usually applies to one message type per run.
     */
    DELAYS(50, 5, 30),
    /** The maximum latency of ordinary messages, in tenths of a tick. */
    SLOW_NETWORK(30, 10, 30),
    /** The maximum clock drift, in percent. */
    CLOCKS(50, 10, 60),
    /** The mean time between snapshots of a node. */
    SNAPSHOTS(10, 3, 6),
    /** The percentage of advances of a node's commit index that are immediately followed by a snapshot. */
    EAGER_SNAPSHOTS(0, 5, 50),
    /** The mean time between membership changes. */
    CHANGES(0, 1, 3);

    private final int chance;
    private final int least;
    private final int most;

    Fault(int chance, int least, int most) {
        this.chance = chance;
        this.least = least;
        this.most = most;
    }

    /** Draws this fault's rate for a run. Returns 0 if the fault is disabled in that run. */
    int draw(long seed, Profile profile) {
        RandomStream draw = new RandomStream(seed, name().hashCode());
        boolean happens = draw.percent(profile.isAbout(this) ? 90 : chance);
        return happens ? draw.between(least, most) : 0;
    }
}
