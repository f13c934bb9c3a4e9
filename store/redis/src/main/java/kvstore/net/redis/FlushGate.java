package kvstore.net.redis;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import kvstore.net.link.Callbacks;

/**
 * A non-blocking read-write lock for the commands of one server. A flush that takes several writes holds it exclusively,
 * so that no command of this server sees a part of the keys deleted. Thread-safe.
 */
final class FlushGate {
    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean isClosed;

    // Guarded by this.
    private final Queue<Runnable> flushes = new ArrayDeque<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isFlushing;

    /**
     * Returns whether a batch may start. If so, call {@link #leave} when it has finished.
     *
     * @param retry otherwise runs once the gate is open again, and must not block
     */
    boolean tryEnter(Runnable retry) {
        running.incrementAndGet();
        if (!isClosed) {
            return true;
        }
        synchronized (this) {
            if (!isClosed) {
                return true;
            }
            waiting.add(retry);
        }
        leave();
        return false;
    }

    void leave() {
        if (running.decrementAndGet() == 0 && isClosed) {
            nextFlush().run();
        }
    }

    private synchronized Runnable nextFlush() {
        if (isFlushing || flushes.isEmpty() || running.get() > 0) {
            return () -> {};
        }
        isFlushing = true;
        return flushes.remove();
    }

    /** Runs a task of a command that has entered, once all other commands have left. */
    CompletableFuture<Answer> exclusively(Supplier<CompletableFuture<Answer>> flush) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        Callbacks.whenDone(turn.thenCompose(granted -> flush.get()), (done, failure) -> {
            reenter();
            var _ = failure == null ? answer.complete(done) : answer.completeExceptionally(failure);
        });
        synchronized (this) {
            isClosed = true;
            flushes.add(() -> turn.complete(true));
        }
        leave();
        return answer;
    }

    private synchronized void reenter() {
        running.incrementAndGet();
        isFlushing = false;
        isClosed = !flushes.isEmpty();
        if (!isClosed) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }
}
