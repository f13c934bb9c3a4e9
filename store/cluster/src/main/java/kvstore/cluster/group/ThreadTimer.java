package kvstore.cluster.group;

import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Workers;

/** A timer that uses the system clock and runs delayed tasks on its own thread. */
public final class ThreadTimer implements Timer {
    private static final long ORIGIN_NANOS = System.nanoTime();

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Workers.named("kvstore-clock"));

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public boolean after(long millis, Runnable work) {
        return schedule(TimeUnit.MILLISECONDS.toNanos(millis), work);
    }

    @Override
    public boolean atNextTick(long periodMillis, Runnable work) {
        return schedule(nanosUntilTick(periodMillis), work);
    }

    /** Returns the time until the next multiple of a period. All timers of a process tick together. */
    public static long nanosUntilTick(long periodMillis) {
        long period = TimeUnit.MILLISECONDS.toNanos(periodMillis);
        return period - (System.nanoTime() - ORIGIN_NANOS) % period;
    }

    private boolean schedule(long nanos, Runnable work) {
        try {
            var _ = thread.schedule(() -> Callbacks.run(work), nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
