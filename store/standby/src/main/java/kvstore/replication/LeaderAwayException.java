package kvstore.replication;

import java.io.IOException;

/** Thrown when the leader is unreachable. The failure may be transient, so the caller may retry. */
public final class LeaderAwayException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean denied;

    public LeaderAwayException(String message, Throwable cause) {
        this(message, cause, false);
    }

    LeaderAwayException(String message, Throwable cause, boolean denied) {
        super(message, cause);
        this.denied = denied;
    }

    /** Returns whether the leader is running, and the connection failed because of a certificate. */
    boolean isDenied() {
        return denied;
    }
}
