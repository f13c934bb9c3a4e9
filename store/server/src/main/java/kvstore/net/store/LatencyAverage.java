package kvstore.net.store;

/**
 * A moving average of task latency, which decides whether a network thread should run a task inline. Fast tasks, such
 * as in-memory reads but not an fsync, cost less than waking another thread. A single outlier decays quickly, because
 * any thread can be preempted on a busy machine. After several slow tasks, work stays on other threads until it is fast
 * again.
 *
 * <p><b>Threads.</b> Any. Concurrent updates may lose a sample.
 */
public final class LatencyAverage {
    private static final long QUICK_NANOS = 100_000;

    /** The approximate number of samples in the average. */
    private static final int REMEMBERED = 32;

    private static final long MAX_NANOS = REMEMBERED * QUICK_NANOS;

    private volatile long averageNanos = 2 * QUICK_NANOS;

    public boolean isQuick() {
        return averageNanos < QUICK_NANOS;
    }

    /** Records a finished task that started at the given {@link System#nanoTime}. */
    public void done(long beganNanos) {
        done(beganNanos, 1);
    }

    /** Records the mean latency of consecutive tasks as one sample. */
    public void done(long beganNanos, int tasks) {
        long nanos = Math.min((System.nanoTime() - beganNanos) / Math.max(1, tasks), MAX_NANOS);
        long average = averageNanos;
        averageNanos = average + (nanos - average) / REMEMBERED;
    }
}
