package kvstore.raft.sim;

/**
 * The properties that the simulator checks. The first five are from Figure 3 of the paper. They and {@link
 * #SNAPSHOT_INTEGRITY} are checked after every step.
 */
public enum Check {
    ELECTION_SAFETY("ES", "a term has one leader"),
    LEADER_APPEND_ONLY("LA", "a leader only appends to its log"),
    LOG_MATCHING("LM", "logs that agree on an entry agree on all before it"),
    LEADER_COMPLETENESS("LC", "every later leader has all committed entries, and so have the disks of a majority"),
    STATE_MACHINE_SAFETY("SM", "the same entry leaves the same state on every node"),
    /** A node that installs a snapshot relies on its term and membership. */
    SNAPSHOT_INTEGRITY("SN", "a snapshot has the term and the members of the committed entry at its index"),
    LINEARIZABILITY("LIN", "one order explains what all clients saw"),
    LIVENESS("LIVE", "a write succeeds soon after the last fault, while a majority runs"),
    /** The contract of a {@link kvstore.raft.store.Node}; see {@link ContractChecker}. */
    NODE_CONTRACT("API", "a node's effects follow the contract in docs/week7/own-raft.md"),
    NO_EXCEPTION("RUN", "a node handles every event");

    private final String abbreviation;
    private final String sentence;

    Check(String abbreviation, String sentence) {
        this.abbreviation = abbreviation;
        this.sentence = sentence;
    }

    /** Returns the statement of the property. */
    public String sentence() {
        return sentence;
    }

    /** Returns the abbreviation that reports and planted bugs use, such as {@code ES}. */
    @Override
    public String toString() {
        return abbreviation;
    }
}
