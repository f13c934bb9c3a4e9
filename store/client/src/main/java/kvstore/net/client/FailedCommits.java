package kvstore.net.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import kvstore.UnknownOutcome;
import kvstore.WritesStoppedException;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;

/** Marks the failure of a remote commit as an {@link UnknownOutcome}, unless it proves that nothing was written. */
public final class FailedCommits {
    private FailedCommits() {}

    /**
     * Returns the exception to throw.
     *
     * @param isReplicated whether the commit may be in a Raft log, although this node's engine has not taken it
     */
    public static IOException mark(IOException failure, boolean isReplicated) {
        return switch (failure) {
            case ConnectionLostException lost -> lost.sent() ? new Lost(lost) : lost;
            case RefusedException refused ->
                isRejection(refused.reason()) ? refused : new Failed(refused.reason(), refused);
            case WritesStoppedException stopped -> isReplicated ? new Failed(Reason.WRITES_STOPPED, stopped) : stopped;
            case SocketTimeoutException _ -> new TimedOut(failure);
            case InterruptedIOException _ -> new Interrupted(failure);
            default -> new Other(failure);
        };
    }

    /** {@link WriteAttempts} has replaced these reasons if an earlier attempt is in doubt. */
    private static boolean isRejection(Reason reason) {
        return switch (reason) {
            case UNAVAILABLE, SNAPSHOT_GONE, DENIED, DISK_FULL -> true;
            default -> false;
        };
    }

    private static final class Lost extends ConnectionLostException implements UnknownOutcome {
        private static final long serialVersionUID = 1L;

        Lost(IOException cause) {
            super(String.valueOf(cause.getMessage()), true, cause);
        }
    }

    private static final class Failed extends RefusedException implements UnknownOutcome {
        private static final long serialVersionUID = 1L;

        Failed(Reason reason, IOException cause) {
            super(reason, String.valueOf(cause.getMessage()));
            initCause(cause);
        }
    }

    private static final class TimedOut extends SocketTimeoutException implements UnknownOutcome {
        private static final long serialVersionUID = 1L;

        TimedOut(IOException cause) {
            super(cause.getMessage());
            initCause(cause);
        }
    }

    private static final class Interrupted extends InterruptedIOException implements UnknownOutcome {
        private static final long serialVersionUID = 1L;

        Interrupted(IOException cause) {
            super(cause.getMessage());
            initCause(cause);
        }
    }

    private static final class Other extends IOException implements UnknownOutcome {
        private static final long serialVersionUID = 1L;

        Other(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
