package kvstore.cluster.requests;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kvstore.cluster.peers.Housekeeping;
import kvstore.io.BackgroundThreads;
import kvstore.net.CrossSlotException;
import kvstore.net.RefusedException;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;

/**
 * Keeps one kind of transaction out of the Raft logs until the cluster's format allows it, and raises the format for
 * the first one. Concurrent commits share one attempt to raise it.
 *
 * <p>Thread-safe; the methods do not block.
 */
public final class TransactionGate {
    private static final Executor ENABLING = BackgroundThreads.named("kvstore-format");

    /** How many times its duration an attempt's {@link CrossSlotException} is reused. */
    private static final int REUSE_FACTOR = 10;

    private final BooleanSupplier enabledLocally;
    private final Housekeeping.Work enable;

    /** Never reset, because the format never decreases. */
    private volatile boolean open;

    /** The latest attempt to raise the format. Guarded by this. */
    private CompletableFuture<Void> attempt = CompletableFuture.completedFuture(null);

    /** Callers can work around such a rejection, and must not wait for a hanging node again and again. */
    private volatile long nextAttemptNanos = System.nanoTime();

    /**
     * @param enabledLocally tests whether this node has applied the raised format
     * @param enable raises the format, and may block; an {@link IOException} means that a retry may succeed
     */
    public TransactionGate(BooleanSupplier enabledLocally, Housekeeping.Work enable) {
        this.enabledLocally = enabledLocally;
        this.enable = enable;
    }

    /** Returns whether transactions may be proposed. */
    public boolean isOpen() {
        if (!open && enabledLocally.getAsBoolean()) {
            open = true;
        }
        return open;
    }

    /** Opens the gate for a commit and then runs {@code proceed}, or sends the reason for its rejection. */
    public void open(Request commit, Consumer<Reply> answer, Runnable proceed) {
        try {
            ClusterLimits.check(commit.getWrite()); // an invalid request must not raise the format
        } catch (IllegalArgumentException | UnsupportedOperationException e) {
            answer.accept(Failures.reply(commit.getId(), Failures.of(e)));
            return;
        }
        Callbacks.whenDone(currentAttempt(), (done, failure) -> {
            if (failure == null) {
                proceed.run();
            } else {
                answer.accept(Failures.reply(commit.getId(), Failures.of(failure)));
            }
        });
    }

    private synchronized CompletableFuture<Void> currentAttempt() {
        if (attempt.isDone() && System.nanoTime() - nextAttemptNanos >= 0) {
            attempt = CompletableFuture.runAsync(this::enable, ENABLING);
        }
        return attempt;
    }

    private void enable() {
        long started = System.nanoTime();
        try {
            enable.run();
            open = true;
        } catch (CrossSlotException e) {
            nextAttemptNanos = System.nanoTime() + REUSE_FACTOR * (System.nanoTime() - started);
            throw e;
        } catch (IOException e) {
            RefusedException unavailable = new RefusedException(Reason.UNAVAILABLE, String.valueOf(e.getMessage()));
            unavailable.initCause(e);
            throw new CompletionException(unavailable);
        }
    }
}
