package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.StoreConnection;
import kvstore.net.link.Callbacks;
import kvstore.net.link.ClientLoop;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The retry loop of one client operation, which ends on success, a permanent failure or the deadline. Backoff is
 * normally shared per {@link Subchannel}. In a sharded cluster each operation backs off on its own, because a server
 * that rejects it may still serve other keys.
 */
public final class RetryLoop<T extends @Nullable Object> {
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int PAUSES_IN_TIME = 5;

    private final Route route;
    private final @Nullable ByteString key;
    private final Function<StoreConnection, CompletableFuture<T>> operation;
    private final boolean repeatable;
    private final long endNanos;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    private RetryLoop(
            Route route,
            @Nullable ByteString key,
            boolean repeatable,
            long endNanos,
            Function<StoreConnection, CompletableFuture<T>> operation) {
        this.route = route;
        this.key = key;
        this.operation = operation;
        this.repeatable = repeatable;
        this.endNanos = endNanos;
    }

    /**
     * Starts an operation.
     *
     * @param key the request's first key, used for routing; {@code null} if it has none
     * @param repeatable whether the operation is idempotent; if not, it fails once it may have reached a server that
     *     did not reply
     */
    public static <T extends @Nullable Object> CompletableFuture<T> begin(
            Route route,
            @Nullable ByteString key,
            boolean repeatable,
            Function<StoreConnection, CompletableFuture<T>> operation) {
        return until(route.retryDeadlineNanos(), route, key, repeatable, operation);
    }

    /** Like {@link #begin}, for an operation whose retry timeout has already started. */
    static <T extends @Nullable Object> CompletableFuture<T> until(
            long endNanos,
            Route route,
            @Nullable ByteString key,
            boolean repeatable,
            Function<StoreConnection, CompletableFuture<T>> operation) {
        RetryLoop<T> attempts = new RetryLoop<>(route, key, repeatable, endNanos, operation);
        attempts.next();
        return attempts.result;
    }

    /**
     * Records the failure of an attempt that was made outside a loop and is not idempotent. Returns a future that has
     * failed with the exception for the caller.
     */
    static <T extends @Nullable Object> CompletableFuture<T> afterLastAttempt(
            Route route, Subchannel subchannel, Throwable failure) {
        RetryLoop<T> expired = new RetryLoop<>(
                route, null, false, System.nanoTime(), connection -> CompletableFuture.failedFuture(failure));
        expired.failed(subchannel, failure);
        return expired.result;
    }

    /** Returns whether a failure is caused by an unreachable or unavailable server, and not by the request. */
    static boolean isTransient(@Nullable Throwable failure) {
        return failure instanceof ConnectionLostException
                || (failure instanceof RefusedException refused && refused.reason() == Reason.UNAVAILABLE);
    }

    private void next() {
        Subchannel subchannel = route.to(key);
        Callbacks.whenDone(subchannel.ready(), result, (connection, failure) -> {
            if (result.isDone()) {
                return; // abandoned by the caller
            }
            if (failure != null) {
                failed(subchannel, failure);
            } else {
                attempt(subchannel, connection);
            }
        });
    }

    private void attempt(Subchannel subchannel, StoreConnection connection) {
        Callbacks.whenDone(operation.apply(connection), result, (value, failure) -> {
            if (failure != null) {
                failed(subchannel, failure);
            } else if (!result.complete(value) && value instanceof Closeable unclaimed) {
                close(unclaimed);
            }
        });
    }

    /** Releases a cursor or a snapshot that arrived after the caller had abandoned the operation. */
    private static void close(Closeable unclaimed) {
        try {
            unclaimed.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void failed(Subchannel subchannel, Throwable thrown) {
        Throwable failure = Failures.unwrap(thrown);
        if (!isTransient(failure)) {
            result.completeExceptionally(failure);
            return;
        }
        boolean othersContinue = failure instanceof RefusedException && route.refused(subchannel, key);
        if (!othersContinue) {
            route.failed(subchannel);
        }
        if (failure instanceof ConnectionLostException lost && lost.sent() && !repeatable) {
            result.completeExceptionally(new ConnectionLostException(
                    lost.getMessage()
                            + "; it is not known whether the last request was done: look before you repeat it",
                    true,
                    lost));
        } else if (System.nanoTime() - endNanos >= 0) {
            result.completeExceptionally(failure);
        } else if (othersContinue) {
            CompletableFuture<@Nullable Void> pause = ClientLoop.pause(ownPauseNanos());
            Callbacks.whenDone(pause, result, (over, none) -> next());
        } else {
            next();
        }
    }

    /**
     * Returns the backoff before the next attempt: a bounded fraction of the time spent so far, so that it grows
     * without delaying completion by much.
     */
    private long ownPauseNanos() {
        long takenNanos = System.nanoTime() - endNanos + route.patience().toNanos();
        return Math.max(SHORTEST_PAUSE_NANOS, Math.min(takenNanos / PAUSES_IN_TIME, LONGEST_PAUSE_NANOS));
    }
}
