package kvstore.cluster.peers;

import java.io.IOException;

/** Thrown when a snapshot does not fit on the local disk. The disk is not full, and the transfer can be retried. */
final class InsufficientSpaceException extends IOException {
    private static final long serialVersionUID = 1;

    private final long neededBytes;

    InsufficientSpaceException(String message, long neededBytes) {
        super(message);
        this.neededBytes = neededBytes;
    }

    /** Returns the free space at which a retry is worthwhile. */
    long neededBytes() {
        return neededBytes;
    }
}
