package kvstore.replication;

import java.io.IOException;

/** Thrown when the leader is unreachable. The failure may be transient, so the caller may retry. */
public final class LeaderAwayException extends IOException {
    private static final long serialVersionUID = 1L;

    public LeaderAwayException(String message, Throwable cause) {
        super(message, cause);
    }
}
