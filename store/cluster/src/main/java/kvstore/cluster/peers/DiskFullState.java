package kvstore.cluster.peers;

/**
 * Whether this node's disk is full. Set by the code that runs the node; by default, data is accepted until the disk
 * fails. Thread-safe.
 */
public final class DiskFullState {
    private volatile String lack = "";

    /**
     * Sets or clears the disk-full state.
     *
     * @param why a message for the operator, with a suggested action; empty if there is enough free space
     */
    public void lacks(String why) {
        lack = why;
    }

    public boolean isFull() {
        return !lack.isEmpty();
    }

    /** Returns the disk-full message; empty if there is enough free space. */
    public String lack() {
        return lack;
    }
}
