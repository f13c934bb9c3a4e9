package kvstore.kafka;

import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.StoreResources;
import kvstore.io.internal.BackgroundThreads;

/**
 * Reference-counted {@link StoreResources}, one per budget. An application has a store for each task and store name, so
 * separate budgets would make its memory usage grow with the number of assigned partitions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SharedResources implements Closeable {
    private static final Map<Budget, SharedResources> OPEN = new HashMap<>();

    private final Budget budget;
    private final StoreResources resources;
    private final ScheduledExecutorService timer;
    private int references;

    /** The arguments of {@link StoreResources#create}. */
    record Budget(long blockCacheBytes, long memtableBytes, int threads) {}

    private SharedResources(Budget budget) {
        this.budget = budget;
        this.resources = StoreResources.create(budget.blockCacheBytes(), budget.memtableBytes(), budget.threads());
        this.timer = BackgroundThreads.pool("kvstore-flush-timer", 1);
    }

    /** Returns a reference, which the caller must close exactly once. */
    static SharedResources acquire(Budget budget) {
        synchronized (OPEN) {
            SharedResources shared = OPEN.computeIfAbsent(budget, SharedResources::new);
            shared.references++;
            return shared;
        }
    }

    StoreResources resources() {
        return resources;
    }

    /** Runs a short task periodically, until the returned future is cancelled. */
    Future<?> repeat(Duration interval, Runnable task) {
        return timer.scheduleWithFixedDelay(task, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Releases one reference. Releasing the last one stops the threads. */
    @Override
    public void close() {
        synchronized (OPEN) {
            if (--references == 0) {
                OPEN.remove(budget);
                timer.shutdown();
                resources.close();
            }
        }
    }
}
