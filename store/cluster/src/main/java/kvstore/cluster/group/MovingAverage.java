package kvstore.cluster.group;

/**
 * An exponential moving average of about the last eight durations.
 *
 * <p><b>Threads.</b> Any. Concurrent updates may lose a sample.
 */
public final class MovingAverage {
    private static final int REMEMBERED = 8;

    private volatile long average;

    public void add(long sample) {
        long before = average;
        average = before + (sample - before) / REMEMBERED;
    }

    /** Returns the average, which starts at 0. */
    public long get() {
        return average;
    }
}
