package kvstore.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.codec.Deadline;
import kvstore.io.internal.Uninterruptible;
import org.jspecify.annotations.Nullable;

/**
 * The retry loop of one transaction. After a conflict on a key that the transaction also writes, the next attempt waits
 * in that key's {@link RetryQueue}. After any other conflict, it waits for an exponential backoff with full jitter.
 * Transactions that only read the changed key are not queued, because they can all commit in one group.
 */
public final class Retries {
    private static final long MIN_BACKOFF_NANOS = 10_000;
    private static final long MAX_BACKOFF_NANOS = 100_000_000;

    /** How long an interrupted thread still retries, so that its cleanup survives a conflict. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final Deadline deadline;
    private @Nullable Deadline grace;
    private Duration remaining;
    private long backoffNanos;
    private boolean retrying;
    private @Nullable BufferedTransaction transaction;
    private RetryQueue.@Nullable Turn turn;

    /** One attempt of an operation that can conflict. */
    @FunctionalInterface
    public interface Attempt<T extends @Nullable Object> {
        T run(Retries retries) throws IOException;
    }

    private Retries(Duration timeout) {
        this.deadline = Deadline.after(timeout);
        this.remaining = timeout;
    }

    /** Runs an attempt until it ends without a conflict. */
    public static <T extends @Nullable Object> T run(Duration timeout, Attempt<T> attempt) throws IOException {
        Transactions.checkTimeout(timeout);
        Retries retries = new Retries(timeout);
        try {
            return retries.loop(attempt);
        } finally {
            retries.endTurn();
        }
    }

    private <T extends @Nullable Object> T loop(Attempt<T> attempt) throws IOException {
        ConflictException last = null;
        for (int conflicts = 1; ; conflicts++) {
            try {
                return attempt.run(this);
            } catch (TransactionTimeoutException e) {
                // An attempt knows only the remaining time. An earlier timeout is that of a nested transaction.
                if (last == null || deadline.remainingNanos() > 0) {
                    throw e;
                }
                throw new TransactionTimeoutException(deadline.timeout(), conflicts - 1, last);
            } catch (ConflictException conflict) {
                last = conflict;
                retrying = true;
                awaitRetry(conflict);
                remaining = Duration.ofNanos(deadline.remainingNanos());
                if (!remaining.isPositive()) {
                    throw new TransactionTimeoutException(deadline.timeout(), conflicts, conflict);
                }
            }
        }
    }

    /** Returns whether an earlier attempt has conflicted. */
    public boolean isRetrying() {
        return retrying;
    }

    /** Returns the timeout of the current attempt. */
    public Duration remaining() {
        return remaining;
    }

    /** Runs the body of {@code transact}. Unwraps a failure that a typed map or a stream has thrown. */
    public <T extends @Nullable Object> T runBody(StoreTransaction.Body<T> body, StoreTransaction begun)
            throws IOException {
        try {
            if (!(begun instanceof BufferedTransaction buffered)) {
                return body.run(begun);
            }
            transaction = buffered;
            T result = buffered.runBody(body);
            if (turn == null && !RetryQueue.noneExists()) {
                buffered.checkNotReserved();
            }
            return result;
        } catch (UncheckedIOException e) {
            IOException cause = Objects.requireNonNull(e.getCause());
            Arrays.stream(e.getSuppressed()).forEach(cause::addSuppressed);
            throw cause;
        }
    }

    private void awaitRetry(ConflictException conflict) throws InterruptedIOException {
        KeyRange changed = conflict.range().orElse(null);
        RetryQueue.Key key = transaction == null || changed == null ? null : transaction.queueFor(changed);
        transaction = null; // its writes need not stay in memory during the wait
        if (key != null && (turn == null || !turn.key.equals(key))) {
            endTurn();
            RetryQueue.Turn joined = RetryQueue.join(key);
            turn = joined;
            await(joined::await);
        } else {
            if (key != null && turn != null) {
                turn.reserve();
            }
            await(this::backOff);
        }
        if (grace != null && grace.remainingNanos() <= 0) {
            InterruptedIOException interrupted =
                    new InterruptedIOException("interrupted before a transaction was retried; nothing was written");
            interrupted.initCause(conflict);
            throw interrupted;
        }
    }

    private interface Wait {
        void until(Deadline limit) throws InterruptedException;
    }

    /** An interrupt starts the grace period, and stays set. */
    private void await(Wait wait) {
        var _ = Uninterruptible.await(() -> {
            try {
                wait.until(grace != null && grace.remainingNanos() < deadline.remainingNanos() ? grace : deadline);
                return true;
            } catch (InterruptedException e) {
                grace = grace == null ? Deadline.after(GRACE) : grace;
                throw e;
            }
        });
    }

    /** Starts at the duration of an attempt: microseconds in an embedded store, and milliseconds in a cluster. */
    private void backOff(Deadline limit) throws InterruptedException {
        long remainingNanos = deadline.remainingNanos();
        long attemptNanos = TimeUnit.NANOSECONDS.convert(remaining) - remainingNanos;
        backoffNanos = Math.clamp(backoffNanos == 0 ? attemptNanos : 2 * backoffNanos, 1, MAX_BACKOFF_NANOS);
        long nanos = ThreadLocalRandom.current().nextLong(MIN_BACKOFF_NANOS + backoffNanos);
        LockSupport.parkNanos(Math.min(nanos, limit.remainingNanos()));
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void endTurn() {
        if (turn != null) {
            turn.close();
            turn = null;
        }
    }
}
