package kvstore.lab;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.KeyValueStore;
import kvstore.StoreStats;

/**
 * Waits for an engine's background work to finish. Scenarios wait after opening the store and after each commit, so
 * that a seed produces the same operations in the same order and crash state names are reproducible. A name can still
 * vary occasionally, because a commit that fills a memtable runs concurrently with the flush that it triggers.
 */
public final class Quiescence {
    /** Timeout of the wait: an engine with a bug may never become idle. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

    private Quiescence() {}

    public static void settle(KeyValueStore store) {
        long begin = System.nanoTime();
        while (isBusy(store.stats()) && System.nanoTime() - begin < TIMEOUT_NANOS) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static boolean isBusy(StoreStats stats) {
        return stats.value("background_work").orElse(0) != 0
                && stats.value("writes_stopped").orElse(0) == 0;
    }
}
