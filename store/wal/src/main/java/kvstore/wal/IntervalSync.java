package kvstore.wal;

import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Periodic background fsync of the log for {@link kvstore.Durability#INTERVAL}, which makes writes durable within 1 s.
 */
public final class IntervalSync implements Closeable {
    /** Half of the guaranteed 1 s, because the fsync itself takes time. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final ScheduledExecutorService executor;

    /** @param force fsyncs the log; if it fails, the latch is tripped */
    public IntervalSync(FailureLatch latch, Committer.Action force) {
        executor = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "kvstore-interval-sync");
            thread.setDaemon(true);
            return thread;
        });
        Future<?> _ = executor.scheduleWithFixedDelay(
                () -> run(latch, force), INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void run(FailureLatch latch, Committer.Action force) {
        if (latch.failed()) {
            return;
        }
        try {
            force.run();
        } catch (Throwable e) {
            latch.fail(e);
        }
    }

    /** Stops scheduling fsyncs. A running fsync is neither interrupted nor awaited. */
    @Override
    public void close() {
        executor.shutdown();
    }
}
