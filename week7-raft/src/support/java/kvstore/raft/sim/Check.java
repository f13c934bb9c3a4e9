package kvstore.raft.sim;

/**
 * The properties that the simulator checks. The first five are from Figure 3 of the paper. They and {@link #SN} are
 * checked after every step.
 */
public enum Check {
    /** Election safety. */
    ES("a term has one leader"),
    /** Leader append-only. */
    LA("a leader only appends to its log"),
    /** Log matching. */
    LM("logs that agree on an entry agree on all before it"),
    /** Leader completeness. */
    LC("every later leader has all committed entries, and so have the disks of a majority"),
    /** State machine safety. */
    SM("the same entry leaves the same state on every node"),
    /** Snapshot integrity: a node that installs a snapshot relies on its term and membership. */
    SN("a snapshot has the term and the members of the committed entry at its index"),
    /** Linearizability. */
    LIN("one order explains what all clients saw"),
    /** Liveness. */
    LIVE("a write succeeds soon after the last fault, while a majority runs"),
    /** The contract of a {@link kvstore.raft.store.Node}; see {@link ContractChecker}. */
    API("a node's effects follow the contract in docs/week7/own-raft.md"),
    /** The node throws no exception. */
    RUN("a node handles every event");

    private final String sentence;

    Check(String sentence) {
        this.sentence = sentence;
    }

    /** Returns the statement of the property. */
    public String sentence() {
        return sentence;
    }
}
