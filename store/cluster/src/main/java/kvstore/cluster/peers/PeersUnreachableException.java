package kvstore.cluster.peers;

import java.io.IOException;

/** Thrown when required peers are unreachable. A retry may succeed, because they may still be starting. */
public final class PeersUnreachableException extends IOException {
    private static final long serialVersionUID = 1;

    public PeersUnreachableException(String message) {
        super(message);
    }

    public PeersUnreachableException(String message, Throwable cause) {
        super(message, cause);
    }
}
