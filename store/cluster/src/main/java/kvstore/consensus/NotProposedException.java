package kvstore.consensus;

import java.io.IOException;

/**
 * Thrown when a request was not proposed and will never take effect. It is safe to retry on another node, or later on
 * this one.
 */
public final class NotProposedException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotProposedException(String message) {
        super(message);
    }
}
