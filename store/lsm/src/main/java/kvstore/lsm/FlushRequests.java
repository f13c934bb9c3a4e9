package kvstore.lsm;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.WritesStoppedException;
import kvstore.wal.FailureLatch;
import org.jspecify.annotations.Nullable;

/**
 * Pending asynchronous flush requests. Each has a future that completes once all writes that preceded the request are
 * in tables.
 *
 * <p><b>Threads.</b> Thread-safe. Futures are completed outside the lock, because their dependent actions run on the
 * completing thread.
 */
final class FlushRequests {
    private final FailureLatch latch;
    private final Runnable freeze;
    private final List<Request> waiting = new ArrayList<>();
    private volatile boolean memoryNeeded;
    private long flushed;
    private boolean ended;

    /**
     * @param freeze arranges, without waiting, for the active memtable to be frozen if a request requires it
     * @param flushed the last operation that is already in tables
     */
    FlushRequests(FailureLatch latch, Runnable freeze, long flushed) {
        this.latch = latch;
        this.freeze = freeze;
        this.flushed = flushed;
    }

    private record Request(long operation, CompletableFuture<Long> future) {}

    /**
     * Returns a future that completes with the last flushed sequence number once the given operation has been flushed.
     */
    CompletableFuture<Long> add(long operation) {
        CompletableFuture<Long> future = new CompletableFuture<>();
        Request request = new Request(operation, future);
        if (isOpen(request)) {
            freeze.run();
        }
        return future;
    }

    private synchronized boolean isOpen(Request request) {
        if (request.operation <= flushed) {
            request.future.complete(flushed); // safe under the lock: no callbacks are attached yet
        } else if (ended) {
            request.future.completeExceptionally(reason());
        } else {
            waiting.add(request);
        }
        return !request.future.isDone();
    }

    /** Records that other stores need the active memtable's memory. The flusher acts on it in {@link #freeMemory}. */
    void needMemory() {
        memoryNeeded = true;
    }

    /** Requests a freeze of the active memtable if other stores need its memory. */
    void freeMemory() {
        if (memoryNeeded) {
            freeze.run();
        }
    }

    /**
     * Returns whether a request requires freezing the active memtable. Called by the commit leader, which then freezes
     * it.
     *
     * @param frozen the last operation that precedes the active memtable
     */
    synchronized boolean takeNeed(long frozen) {
        boolean needed = memoryNeeded
                || waiting.stream().mapToLong(Request::operation).anyMatch(operation -> operation > frozen);
        memoryNeeded = false;
        return needed;
    }

    /**
     * Records that all operations up to the given one are in tables, and completes the requests that this satisfies.
     */
    void flushed(long operation) {
        List<Request> done = new ArrayList<>();
        boolean more;
        synchronized (this) {
            flushed = operation;
            for (Iterator<Request> requests = waiting.iterator(); requests.hasNext(); ) {
                Request request = requests.next();
                if (request.operation <= operation) {
                    requests.remove();
                    done.add(request);
                }
            }
            more = !waiting.isEmpty();
        }
        done.forEach(request -> request.future.complete(operation));
        if (more) {
            freeze.run(); // the limit on frozen memtables may have prevented an earlier freeze
        }
    }

    /**
     * Fails all requests that are still unflushed, now or later, because writes have stopped or the store is closed.
     */
    void end() {
        List<Request> left;
        synchronized (this) {
            ended = true;
            left = List.copyOf(waiting);
            waiting.clear();
        }
        left.forEach(request -> request.future.completeExceptionally(reason()));
    }

    private Exception reason() {
        @Nullable Exception reason = null;
        try {
            latch.check();
        } catch (WritesStoppedException e) {
            reason = e;
        }
        return reason == null ? new IllegalStateException("the store is closed") : reason;
    }
}
