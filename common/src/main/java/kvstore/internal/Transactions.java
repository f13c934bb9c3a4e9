package kvstore.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import kvstore.ConflictException;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Starts and retries transactions, for implementations of {@link KeyValueStore}. */
public final class Transactions {
    private static final long MIN_BACKOFF_NANOS = 10_000;
    private static final long MAX_BACKOFF_NANOS = 100_000_000;

    private Transactions() {}

    /** Takes a snapshot. */
    @FunctionalInterface
    public interface SnapshotSource {
        Snapshot snapshot() throws IOException;
    }

    /** One attempt of an operation that can conflict. */
    @FunctionalInterface
    public interface Attempt<T extends @Nullable Object> {
        T run(Duration remaining) throws IOException;
    }

    /** Begins a transaction that reads a snapshot from the source, and commits with {@link KeyValueStore#writeIf}. */
    public static StoreTransaction begin(KeyValueStore store, SnapshotSource source, Duration timeout)
            throws IOException {
        checkTimeout(timeout);
        return new BufferedTransaction(store, source.snapshot(), timeout);
    }

    /**
     * Retries an attempt after each conflict, with exponential backoff and full jitter. The backoff starts at the
     * duration of an attempt, which ranges from microseconds in an embedded store to milliseconds in a cluster.
     */
    public static <T extends @Nullable Object> T retry(Duration timeout, Attempt<T> attempt) throws IOException {
        checkTimeout(timeout);
        long start = System.nanoTime();
        Duration remaining = timeout;
        long backoff = MIN_BACKOFF_NANOS;
        ConflictException last = null;
        for (int conflicts = 1; ; conflicts++) {
            try {
                return attempt.run(remaining);
            } catch (TransactionTimeoutException e) {
                // An attempt knows only the remaining time. An earlier timeout is that of a nested transaction.
                if (last == null || Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) < 0) {
                    throw e;
                }
                throw new TransactionTimeoutException(timeout, conflicts - 1, last);
            } catch (ConflictException conflict) {
                last = conflict;
                backoff = Math.min(MAX_BACKOFF_NANOS, conflicts == 1 ? System.nanoTime() - start : 2 * backoff);
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MIN_BACKOFF_NANOS + backoff));
                if (Thread.currentThread().isInterrupted()) {
                    throw interrupted(conflict);
                }
                remaining = timeout.minusNanos(System.nanoTime() - start);
                if (remaining.isNegative() || remaining.isZero()) {
                    throw new TransactionTimeoutException(timeout, conflicts, conflict);
                }
            }
        }
    }

    private static InterruptedIOException interrupted(ConflictException conflict) {
        InterruptedIOException interrupted =
                new InterruptedIOException("interrupted before a transaction was retried; nothing was written");
        interrupted.initCause(conflict);
        return interrupted;
    }

    /** Rejects a timeout that is not positive. */
    public static void checkTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("a transaction's timeout must be positive: timeout=" + timeout);
        }
    }
}
