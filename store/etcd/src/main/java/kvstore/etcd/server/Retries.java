package kvstore.etcd.server;

import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.net.RefusedException;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Retries requests during a failover, and maps their failures to etcd's errors.
 *
 * <p>etcd's clients do not number their writes, so the cluster cannot deduplicate them. A write is therefore retried
 * only if it is certain that it was not applied, and only then may it fail with {@code no leader}. It is not retried
 * after its call has ended, because it could overwrite the client's next write.
 *
 * <p>Thread-safe.
 */
final class Retries implements Closeable {
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);
    private static final Executor AFTER_POLL_INTERVAL =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final long timeoutNanos;
    private final BooleanSupplier knowsLeader;
    private volatile boolean isClosed;

    /** One attempt of a request. */
    @FunctionalInterface
    interface Attempt<T> {
        /** Starts the attempt, which can test whether the request has since been canceled or has timed out. */
        CompletableFuture<T> start(BooleanSupplier isAbandoned);
    }

    Retries(Duration timeout, BooleanSupplier knowsLeader) {
        this.timeoutNanos = timeout.toNanos();
        this.knowsLeader = knowsLeader;
    }

    /** Runs a request without side effects, and retries it after any failure. */
    <T> CompletableFuture<T> read(Supplier<CompletableFuture<T>> attempt) {
        return new Request<T>(isAbandoned -> attempt.get(), false, () -> false).start();
    }

    /** Runs a write, and retries it while it is refused as {@code UNAVAILABLE}. */
    <T> CompletableFuture<T> write(Attempt<T> attempt, BooleanSupplier isCanceled) {
        return new Request<>(attempt, true, isCanceled).start();
    }

    /**
     * Wraps a write that may be applied twice, such as a lease renewal, so that it is also retried after an unknown
     * outcome, and as soon as the term changes. A frozen leader would otherwise hold it until the lease has expired.
     */
    static <T> Attempt<T> repeatable(Attempt<T> attempt, LongSupplier term) {
        return isAbandoned -> {
            long sentIn = term.getAsLong();
            CompletableFuture<T> result = attempt.start(isAbandoned)
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                            reasonOf(Failures.unwrap(failure)) == Reason.FAILED ? leaderChanged() : failure));
            refuseWhen(() -> term.getAsLong() != sentIn || isAbandoned.getAsBoolean(), result);
            return result;
        };
    }

    private static void refuseWhen(BooleanSupplier condition, CompletableFuture<?> pending) {
        if (condition.getAsBoolean()) {
            pending.completeExceptionally(leaderChanged());
        } else if (!pending.isDone()) {
            AFTER_POLL_INTERVAL.execute(() -> refuseWhen(condition, pending));
        }
    }

    private static RefusedException leaderChanged() {
        return new RefusedException(Reason.UNAVAILABLE, "the leader has changed");
    }

    private static @Nullable Reason reasonOf(Throwable failure) {
        return failure instanceof RefusedException refused ? refused.reason() : null;
    }

    /**
     * Completes when a write that was applied has become visible. That may take any time while there is a leader. It
     * fails only with a timeout, because the write will still take effect.
     */
    CompletableFuture<Void> await(BooleanSupplier isVisible, BooleanSupplier isCanceled) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        poll(isVisible, isCanceled, result, System.nanoTime());
        return result;
    }

    private void poll(
            BooleanSupplier isVisible,
            BooleanSupplier isCanceled,
            CompletableFuture<Void> result,
            long leaderSeenNanos) {
        if (isVisible.getAsBoolean()) {
            result.complete(null);
        } else if (isClosed || isCanceled.getAsBoolean() || System.nanoTime() - leaderSeenNanos > timeoutNanos) {
            result.completeExceptionally(EtcdError.TIMEOUT.exception());
        } else {
            long seenNanos = knowsLeader.getAsBoolean() ? System.nanoTime() : leaderSeenNanos;
            AFTER_PAUSE.execute(() -> poll(isVisible, isCanceled, result, seenNanos));
        }
    }

    private final class Request<T> {
        private final Attempt<T> attempt;
        private final boolean isWrite;
        private final BooleanSupplier isCanceled;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private volatile boolean mayBeApplied;

        Request(Attempt<T> attempt, boolean isWrite, BooleanSupplier isCanceled) {
            this.attempt = attempt;
            this.isWrite = isWrite;
            this.isCanceled = isCanceled;
        }

        CompletableFuture<T> start() {
            run();
            return result.isDone()
                    ? result
                    : NetworkThread.orTimeout(result, timeoutNanos)
                            .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(failure)));
        }

        private Throwable explain(Throwable failure) {
            return failure instanceof TimeoutException
                    ? (mayBeApplied || knowsLeader.getAsBoolean() ? EtcdError.TIMEOUT : EtcdError.NO_LEADER).exception()
                    : failure;
        }

        private boolean isAbandoned() {
            return result.isDone() || isCanceled.getAsBoolean();
        }

        private void run() {
            mayBeApplied = isWrite; // first, so that a concurrent timeout either sees it or prevents the attempt
            if (isClosed || isAbandoned()) {
                result.completeExceptionally((isClosed ? EtcdError.STOPPED : EtcdError.CANCELED).exception());
                return;
            }
            Callbacks.whenDone(attempt.start(this::isAbandoned), result, (value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else {
                    failed(Failures.unwrap(failure));
                }
            });
        }

        private void failed(Throwable cause) {
            Reason reason = reasonOf(cause);
            if (!isWrite || reason == Reason.UNAVAILABLE) {
                mayBeApplied = false;
                AFTER_PAUSE.execute(this::run);
            } else if (reason == null) {
                result.completeExceptionally(cause);
            } else {
                result.completeExceptionally(
                        (reason == Reason.DISK_FULL ? EtcdError.NO_SPACE : EtcdError.LEADER_FAILED).exception());
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
