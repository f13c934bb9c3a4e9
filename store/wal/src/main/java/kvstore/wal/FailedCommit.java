package kvstore.wal;

import java.io.IOException;
import kvstore.ConflictException;
import kvstore.TransactionTimeoutException;
import kvstore.UnknownOutcome;
import kvstore.WritesStoppedException;

/** The write of a transaction has failed. Only recovery can determine whether its record has reached the log. */
public final class FailedCommit extends IOException implements UnknownOutcome {
    private static final long serialVersionUID = 1L;

    private FailedCommit(IOException failure) {
        super(failure.getMessage() + "; the transaction may have been committed", failure);
    }

    /** Returns the exception to throw for a failure of that write. */
    public static IOException of(IOException failure) {
        return switch (failure) {
            case ConflictException _, TransactionTimeoutException _, WritesStoppedException _, FailedCommit _ ->
                failure;
            default -> new FailedCommit(failure);
        };
    }
}
