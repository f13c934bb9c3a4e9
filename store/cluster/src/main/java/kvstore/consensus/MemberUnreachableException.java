package kvstore.consensus;

import java.io.IOException;

/** Thrown when a joining node does not respond to the leader. The membership is unchanged. */
public final class MemberUnreachableException extends IOException {
    private static final long serialVersionUID = 1L;

    public MemberUnreachableException(Exception cause) {
        super("a node that was to join did not answer", cause);
    }
}
