package kvstore.replication;

import java.io.IOException;

/** Thrown when a leader-only operation is attempted on a standby or on a leader that was replaced. */
public final class NotLeaderException extends IOException {
    private static final long serialVersionUID = 1L;

    NotLeaderException(String message) {
        super(message);
    }
}
