package kvstore.cluster.requests;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import kvstore.net.link.NetworkThread;
import kvstore.net.store.LatencyAverage;

/**
 * Runs point reads on a network thread while they are fast, because two thread handoffs cost more than a read from
 * memory. After a slow read, later ones run on a pool until they are fast again.
 *
 * <p>Thread-safe.
 */
public final class InlineReads {
    /** For history tests, whose short-lived nodes rarely become fast enough. */
    private static final boolean ALWAYS = Boolean.getBoolean("kv.etcd.alwaysInline");

    /** A larger batch amortizes its handoffs, and should use another processor. */
    private static final int MAX_BATCH = 16;

    private final LatencyAverage latency;
    private final Executor pool;

    public InlineReads(LatencyAverage latency, Executor pool) {
        this.latency = latency;
        this.pool = pool;
    }

    /** Returns an executor that decides when a read is due, so that reads queued behind a slow one move to the pool. */
    public Executor preferring(Executor networkThread) {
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

    /** Runs reads in order: on the current thread while it is a network thread and they are fast, then on the pool. */
    <T> void runAll(List<T> requests, Consumer<T> read) {
        Iterator<T> left = requests.iterator();
        Runnable next = () -> read.accept(left.next());
        Runnable rest = () -> {
            while (left.hasNext()) {
                measure(next);
            }
        };
        NetworkThread.defer(
                () -> {
                    while (left.hasNext() && requests.size() <= MAX_BATCH && (ALWAYS || latency.isQuick())) {
                        measure(next);
                    }
                    if (left.hasNext()) {
                        pool.execute(rest);
                    }
                },
                notDeferred -> pool.execute(rest));
    }

    private void measure(Runnable read) {
        long began = System.nanoTime();
        read.run();
        latency.done(began);
    }
}
