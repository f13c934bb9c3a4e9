package kvstore.kafka;

import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;
import kvstore.StoreResources;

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
    private int references;

    /** The arguments of {@link StoreResources#create}. */
    record Budget(long blockCacheBytes, long memtableBytes, int threads) {}

    private SharedResources(Budget budget) {
        this.budget = budget;
        this.resources = StoreResources.create(budget.blockCacheBytes(), budget.memtableBytes(), budget.threads());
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

    /** Releases one reference. Releasing the last one stops the threads. */
    @Override
    public void close() {
        synchronized (OPEN) {
            if (--references == 0) {
                OPEN.remove(budget);
                resources.close();
            }
        }
    }
}
