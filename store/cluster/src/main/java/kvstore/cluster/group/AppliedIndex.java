package kvstore.cluster.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;

/** The index of the last applied log entry, with futures that wait for a given index. Thread-safe. */
final class AppliedIndex {
    private final TreeSet<Waiter> waiters =
            new TreeSet<>(Comparator.comparingLong(Waiter::index).thenComparingLong(Waiter::id));
    private final AtomicLong ids = new AtomicLong();
    private volatile long index = -1;

    /** Why applying has stopped, or null; guarded by {@link #waiters}. */
    private @Nullable Exception stopped;

    private record Waiter(long index, long id, CompletableFuture<Void> reached) {}

    long get() {
        return index;
    }

    /** Completes when the entry is applied, on the thread that applies it. A timeout or cancellation dequeues it. */
    CompletableFuture<Void> reach(long wanted) {
        if (wanted <= index) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(wanted, ids.incrementAndGet(), new CompletableFuture<>());
        synchronized (waiters) {
            if (wanted <= index) {
                return CompletableFuture.completedFuture(null);
            }
            if (stopped != null) {
                return CompletableFuture.failedFuture(stopped);
            }
            waiters.add(waiter);
        }
        Callbacks.whenDone(waiter.reached, (reached, failure) -> {
            if (failure != null) {
                synchronized (waiters) {
                    waiters.remove(waiter);
                }
            }
        });
        return waiter.reached;
    }

    int waiterCount() {
        synchronized (waiters) {
            return waiters.size();
        }
    }

    void advance(long reached) {
        List<Waiter> done = List.of();
        synchronized (waiters) {
            index = reached;
            if (!waiters.isEmpty()) {
                done = takeUpTo(reached);
            }
        }
        done.forEach(waiter -> waiter.reached.complete(null));
    }

    private List<Waiter> takeUpTo(long reached) {
        List<Waiter> done = new ArrayList<>();
        while (!waiters.isEmpty() && waiters.first().index <= reached) {
            done.add(waiters.pollFirst());
        }
        return done;
    }

    /** Accepts waiters again after {@link #stop}. */
    void resume() {
        synchronized (waiters) {
            stopped = null;
        }
    }

    /** Fails all current and future waiters, because no more entries will be applied. */
    void stop(Exception why) {
        List<Waiter> left;
        synchronized (waiters) {
            stopped = why;
            left = new ArrayList<>(waiters);
            waiters.clear();
        }
        left.forEach(waiter -> waiter.reached.completeExceptionally(why));
    }
}
