package kvstore.net.client;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import kvstore.net.ConnectionLostException;
import kvstore.net.StoreConnection;
import kvstore.net.link.Callbacks;
import kvstore.net.link.SerialExecutor;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes to a single server in call order, also across retries. The server applies the writes of one connection in
 * the order of their arrival, so they are pipelined under these rules:
 *
 * <ol>
 *   <li>All writes in flight use the same connection.
 *   <li>After a transient failure, nothing is sent until all writes in flight have ended. Then only the oldest write is
 *       retried, until the server handles it.
 *   <li>A rejected write is not retried if the server has applied a later one.
 * </ol>
 *
 * <p><b>Threads.</b> Any.
 */
final class WritePipeline {
    private final class Pending extends QueuedWrite {
        private final Function<StoreConnection, CompletableFuture<Written>> attempt;
        private final long number = calls.incrementAndGet();

        Pending(Function<StoreConnection, CompletableFuture<Written>> attempt) {
            super(route);
            this.attempt = attempt;
        }
    }

    private final Route route;
    private final Executor serial = new SerialExecutor();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicInteger unfinished = new AtomicInteger();

    // Confined to the serial executor.
    private final Queue<Pending> unsent = new PriorityQueue<>(Comparator.comparingLong(write -> write.number));
    private int inFlight;
    private long lastApplied;

    /** The connection of the writes in flight; {@code null} while a single write is being retried. */
    private @Nullable StoreConnection connection;

    /** The latest transient failure, until the server handles a retry. */
    private @Nullable Throwable outage;

    WritePipeline(Route route) {
        this.route = route;
    }

    CompletableFuture<Written> send(Function<StoreConnection, CompletableFuture<Written>> attempt, CallStyle style) {
        if (style == CallStyle.BLOCKING && unfinished.get() == 0) {
            return RetryLoop.begin(route, null, false, attempt);
        }
        Pending write = new Pending(attempt);
        unfinished.incrementAndGet();
        serial.execute(() -> {
            unsent.add(write);
            advance();
        });
        return write.result;
    }

    private void advance() {
        while (!unsent.isEmpty() && tryStart(unsent.element())) {
            unsent.remove();
        }
    }

    /** Sends, fails or drops the oldest unsent write. Returns false if it must wait for the writes in flight. */
    private boolean tryStart(Pending write) {
        Subchannel server = route.current();
        StoreConnection ready = outage == null ? server.readyNow() : null;
        if (inFlight > 0 && (ready == null || ready != connection)) {
            return false;
        }
        if (outage != null && write.number < lastApplied) {
            write.failUnapplied("a retry would follow a later write that the server has accepted", outage);
        } else if (outage != null) {
            write.failIfOverdue(outage);
        }
        if (write.result.isDone()) {
            unfinished.decrementAndGet();
            return true;
        }
        inFlight++;
        connection = ready;
        if (ready == null) {
            write.track(
                    RetryLoop.until(write.deadlineNanos, route, null, false, write.attempt),
                    (written, failure) -> ended(write, true, written, failure));
        } else {
            sendOnce(write, server, ready);
        }
        return true;
    }

    /** The common case, which needs no retry loop. */
    private void sendOnce(Pending write, Subchannel server, StoreConnection ready) {
        Callbacks.whenDone(write.attempt.apply(ready), (written, failure) -> {
            if (failure == null) {
                ended(write, false, written, null);
            } else {
                write.track(
                        RetryLoop.afterLastAttempt(route, server, failure),
                        (none, reported) -> ended(write, false, none, reported));
            }
        });
    }

    private void ended(Pending write, boolean wasRetried, Written written, @Nullable Throwable failure) {
        boolean isTransient = RetryLoop.isTransient(failure);
        boolean inDoubt = failure instanceof ConnectionLostException lost && lost.sent();
        boolean needsRetry = isTransient && !inDoubt && !wasRetried && !write.isOverdue();
        serial.execute(() -> {
            inFlight--;
            if (isTransient || wasRetried) {
                outage = isTransient ? failure : null;
            }
            if (needsRetry) {
                unsent.add(write);
            } else if (failure == null) {
                lastApplied = Math.max(lastApplied, write.number);
            }
            advance();
        });
        if (!needsRetry) {
            unfinished.decrementAndGet();
            write.complete(written, failure);
        }
    }
}
