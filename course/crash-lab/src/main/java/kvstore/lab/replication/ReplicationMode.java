package kvstore.lab.replication;

/**
 * Replication configurations for five replicas: which acknowledgements the leader waits for, and how its successor is
 * chosen.
 */
public enum ReplicationMode {
    NOBODY("nobody", "a write waits for no standby", 0, false, false),
    ONE("one", "a write waits for one standby", 1, false, false),
    MAJORITY("majority", "a write waits for two standbys, so a majority has it", 2, false, false),
    QUORUM_READS("quorum-reads", "reads ask a majority, too", 2, true, false),
    TWO_OPERATORS("two-operators", "the same, but two operators promote a standby each", 2, true, true),
    VOTES(
            "votes",
            "two operators, but who leads needs a majority, and each copy votes once in an epoch",
            2,
            true,
            true);

    private final String word;
    private final String description;
    private final int confirmations;
    private final boolean quorumReads;
    private final boolean twoOperators;

    ReplicationMode(String word, String description, int confirmations, boolean quorumReads, boolean twoOperators) {
        this.word = word;
        this.description = description;
        this.confirmations = confirmations;
        this.quorumReads = quorumReads;
        this.twoOperators = twoOperators;
    }

    public String description() {
        return description;
    }

    /**
     * Whether clients read before the failover and one keeps using the old leader. The first two modes fail even
     * without this.
     */
    boolean asksTheOldLeader() {
        return confirmations > 1;
    }

    /** Whether this mode must stay linearizable through any failover, so that a violation is a bug. */
    public boolean isSafe() {
        return quorumReads && (!twoOperators || votes());
    }

    int confirmations() {
        return confirmations;
    }

    boolean quorumReads() {
        return quorumReads;
    }

    boolean twoOperators() {
        return twoOperators;
    }

    /** Whether the replicas elect the leader. */
    boolean votes() {
        return this == VOTES;
    }

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
        return word;
    }
}
