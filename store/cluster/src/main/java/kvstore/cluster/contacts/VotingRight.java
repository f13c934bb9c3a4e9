package kvstore.cluster.contacts;

import java.io.IOException;

/** Whether this node may vote and stand for election. It may unless the right has been suspended. Thread-safe. */
public final class VotingRight {
    private volatile boolean suspended;

    public void suspend() {
        suspended = true;
    }

    public void restore() {
        suspended = false;
    }

    public boolean isSuspended() {
        return suspended;
    }

    /** Throws if voting is suspended. Call before granting or requesting a vote. */
    public void check() throws IOException {
        if (suspended) {
            throw new IOException(
                    "this node does not vote yet, because another node may be running with the same identity");
        }
    }
}
