package kvstore.bench.workload;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The slowest operations of one thread. Each operation is timed from the moment when it was due and the previous one had
 * ended. A pause of the process therefore counts once, even if it begins while a rate-limited thread sleeps.
 */
public final class TailLatency {
    /** The duration beyond which an operation counts as slow. */
    public static final int SLOW_MILLIS = 20;

    private final Histogram nanos = new Histogram(TimeUnit.DAYS.toNanos(1), 3);
    private final long started;
    private long lastEnded;
    private long slow;

    TailLatency(long startedNanos) {
        started = startedNanos;
        lastEnded = startedNanos;
    }

    void record(long dueNanos, long endedNanos) {
        long taken = Math.min(endedNanos - dueNanos, endedNanos - lastEnded);
        nanos.recordValue(taken);
        if (taken > TimeUnit.MILLISECONDS.toNanos(SLOW_MILLIS)) {
            slow++;
        }
        lastEnded = endedNanos;
    }

    public double perSecond() {
        return nanos.getTotalCount() * 1e9 / (lastEnded - started);
    }

    /** Returns a percentile of the durations; 100 is the maximum. */
    public double millisAt(double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e6;
    }

    /** Returns the number of operations that took longer than {@link #SLOW_MILLIS}. */
    public long slowOperations() {
        return slow;
    }
}
