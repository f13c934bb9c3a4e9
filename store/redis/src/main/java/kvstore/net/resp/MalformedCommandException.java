package kvstore.net.resp;

/**
 * A RESP protocol error. It is unrecoverable, because the start of the next command is unknown. The message matches
 * that of Redis.
 */
public final class MalformedCommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedCommandException(String message) {
        // No stack trace, because clients can trigger this at any rate.
        super(message, null, false, false);
    }
}
