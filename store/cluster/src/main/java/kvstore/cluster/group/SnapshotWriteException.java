package kvstore.cluster.group;

import java.io.IOException;

/**
 * Thrown when a received snapshot cannot be written to the local disk. Unlike a failure of the sender, it is not worth
 * retrying.
 */
public final class SnapshotWriteException extends IOException {
    private static final long serialVersionUID = 1;

    public SnapshotWriteException(IOException cause) {
        super("this node cannot write the snapshot to its disk and will stop: " + cause.getMessage(), cause);
    }
}
