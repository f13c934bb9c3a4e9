package kvstore;

import java.io.IOException;
import java.time.Duration;

/** Thrown when a transaction has not committed within its timeout. Nothing was written. */
public final class TransactionTimeoutException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception for a single attempt that took too long. */
    public TransactionTimeoutException(Duration timeout) {
        super("the transaction timed out, and nothing was written; shorten it or raise its timeout: timeoutMillis="
                + timeout.toMillis());
    }

    /** Creates an exception for attempts that conflicted until the timeout. */
    public TransactionTimeoutException(Duration timeout, int conflicts, ConflictException last) {
        super(
                "the transaction conflicted until it timed out, and nothing was written; reduce contention or raise its"
                        + " timeout: timeoutMillis=" + timeout.toMillis() + ", conflicts=" + conflicts,
                last);
    }
}
