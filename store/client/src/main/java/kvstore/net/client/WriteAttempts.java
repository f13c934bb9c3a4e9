package kvstore.net.client;

import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether any attempt of a numbered write may have been applied. A server rejects only the attempt at hand, so
 * after an attempt with an unknown outcome, a rejection must not reach the caller as "not executed". Thread-safe.
 */
public final class WriteAttempts {
    private static final String IN_DOUBT = "; the write may have been applied, so read the key before you repeat it";

    private volatile boolean hasUnknownOutcome;

    /** The attempts as a successor that are in flight or applied. They outlive a predecessor that is abandoned. */
    private final AtomicInteger openAttempts = new AtomicInteger();

    /** Returns whether a retryable failure leaves the outcome of its attempt unknown. Silence counts as doubt. */
    public static boolean leavesDoubt(Failure failure) {
        return failure.getReason() == Reason.UNAVAILABLE && (failure.getMaybeApplied() || !failure.hasMaybeApplied());
    }

    /** Records the reply to an attempt, or the failure of its connection. */
    public void record(@Nullable Reply reply, @Nullable Throwable failure) {
        if ((reply != null && leavesDoubt(reply.getFailure()))
                || (failure != null
                        && Failures.unwrap(failure) instanceof ConnectionLostException lost
                        && lost.sent())) {
            hasUnknownOutcome = true;
        }
    }

    /** Records that the write is being sent in the request of an earlier write. */
    void beginAsSuccessor() {
        openAttempts.incrementAndGet();
    }

    /** Records that such a request has ended without acknowledging this write. */
    void recordAsSuccessor(@Nullable Reply reply, @Nullable Throwable failure) {
        record(reply, failure);
        if (reply != null && reply.hasFailure() && reply.getFailure().getReason() == Reason.FAILED) {
            hasUnknownOutcome = true;
        }
        openAttempts.decrementAndGet();
    }

    boolean isInDoubt() {
        return openAttempts.get() > 0 || hasUnknownOutcome;
    }

    /** Returns the reply for the caller, given that of the last attempt. */
    public Reply outcome(Reply last) {
        return isMisleading(last.getFailure())
                ? Failures.reply(
                        last.getId(),
                        Failures.of(Reason.FAILED, last.getFailure().getMessage() + IN_DOUBT))
                : last;
    }

    /** Returns the exception for the caller, given that of the last attempt. */
    Throwable outcome(Throwable last) {
        Throwable failure = Failures.unwrap(last);
        if (isInDoubt() && failure instanceof ConnectionLostException) {
            return new ConnectionLostException(failure.getMessage() + IN_DOUBT, true, failure);
        }
        return isMisleading(Failures.of(failure))
                ? new RefusedException(Reason.FAILED, failure.getMessage() + IN_DOUBT)
                : last;
    }

    /** These rejections depend on the cluster's state, so an earlier attempt may have passed. */
    private boolean isMisleading(Failure last) {
        return isInDoubt()
                && switch (last.getReason()) {
                    case UNAVAILABLE, DENIED, DISK_FULL -> true;
                    default -> Failures.isCrossSlot(last);
                };
    }
}
