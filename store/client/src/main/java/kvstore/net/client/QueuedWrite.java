package kvstore.net.client;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * A write that may have to wait for earlier writes. Its retry timeout runs while it waits, so that the timeouts of a
 * backlog do not add up.
 */
abstract class QueuedWrite {
    static final String OVERDUE = "timed out while waiting for an earlier write, which failed";

    /** The caller abandons the write by completing this future. */
    final CompletableFuture<Written> result = new CompletableFuture<>();

    long deadlineNanos;

    QueuedWrite(Route route) {
        deadlineNanos = route.retryDeadlineNanos();
    }

    final boolean isOverdue() {
        return System.nanoTime() - deadlineNanos >= 0;
    }

    /** Fails this unsent write if its retry timeout has passed while it waited for a write that failed. */
    final void failIfOverdue(Throwable earlier) {
        if (isOverdue()) {
            failUnapplied("it " + OVERDUE, earlier);
        }
    }

    /** Fails this write with an exception that proves that it was not applied. */
    final void failUnapplied(String reason, Throwable cause) {
        result.completeExceptionally(rejection("this write was not applied: " + reason, cause));
    }

    static IOException rejection(String reason, Throwable cause) {
        String message = reason + " (" + cause.getMessage() + ")";
        return cause instanceof ConnectionLostException
                ? new ConnectionLostException(message, false, cause)
                : new RefusedException(Reason.UNAVAILABLE, message);
    }

    /** Passes the outcome of the attempts to the callback, and stops them if the caller abandons the write. */
    final void track(CompletableFuture<Written> attempts, BiConsumer<Written, @Nullable Throwable> callback) {
        var _ = ReplyDecoder.abandonTogether(attempts, result);
        Callbacks.whenDone(
                attempts,
                (written, failure) -> callback.accept(written, failure == null ? null : Failures.unwrap(failure)));
    }

    final void complete(Written written, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(written);
        } else {
            result.completeExceptionally(failure);
        }
    }
}
