package kvstore.etcd.server;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import kvstore.net.store.LatencyAverage;

/**
 * Runs point reads on a network thread while they are fast, because two thread handoffs cost more than a read from
 * memory. After a slow read, later ones run on a pool until they are fast again.
 *
 * <p>Thread-safe.
 */
final class InlineReads {
    /** For history tests, whose short-lived nodes rarely become fast enough. */
    private static final boolean ALWAYS = Boolean.getBoolean("kv.etcd.alwaysInline");

    private final LatencyAverage latency;
    private final Executor pool;

    InlineReads(LatencyAverage latency, Executor pool) {
        this.latency = latency;
        this.pool = pool;
    }

    /** Returns an executor that decides when a read is due, so that reads queued behind a slow one move to the pool. */
    Executor preferring(Executor networkThread) {
        return read -> networkThread.execute(() -> {
            if (ALWAYS || latency.isQuick()) {
                measure(read);
                return;
            }
            try {
                pool.execute(() -> measure(read));
            } catch (RejectedExecutionException stopped) {
                read.run(); // fails at once, because the server has canceled its call
            }
        });
    }

    private void measure(Runnable read) {
        long began = System.nanoTime();
        read.run();
        latency.done(began);
    }
}
