package kvstore.bench.workload;

import java.util.List;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Measures one thread's operation count, elapsed time, allocation and latency. Only every eighth operation is timed
 * individually, to keep the overhead of clock reads low.
 */
public final class OperationTimer {
    private static final int TIMED_EVERY = 8;

    static {
        Threads.load();
    }

    private final int timedEvery;
    private final Histogram nanos = new Histogram(60_000_000_000L, 3);
    private final long deadline;
    private final LongSupplier nanoTime;
    private long started;
    private final long allocatedBefore;
    private long operations;
    private long ended;
    private long allocated;

    /** Must be called by the thread that runs the operations. */
    OperationTimer(long maxSeconds) {
        this(maxSeconds, TIMED_EVERY, System::nanoTime);
    }

    OperationTimer(long maxSeconds, int timedEvery, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
        this.timedEvery = timedEvery;
        this.deadline = started + maxSeconds * 1_000_000_000L;
        this.allocatedBefore = Threads.allocatedBytes();
    }

    /**
     * Returns a clock for operations so long that clock reads are negligible. It checks the deadline and records the
     * latency for every operation.
     */
    static OperationTimer ofLongOperations(long maxSeconds) {
        return new OperationTimer(maxSeconds, 1, System::nanoTime);
    }

    /** The operation to measure. */
    @FunctionalInterface
    interface Operation {
        void run(long i) throws Exception;
    }

    /** Runs the operation at least once and up to {@code count} times, until the deadline. Returns this clock. */
    OperationTimer run(long count, Operation operation) throws Exception {
        return run(count, new RateLimiter(0), operation);
    }

    /** Runs the operation with a rate limit. Waiting time is excluded from latencies. */
    OperationTimer run(long count, RateLimiter pace, Operation operation) throws Exception {
        long i = 0;
        while (i < count) {
            pace.await(i);
            long before = nanoTime.getAsLong();
            if (before > deadline && i > 0) {
                break;
            }
            operation.run(i++);
            nanos.recordValue(Math.min(nanoTime.getAsLong() - before, nanos.getHighestTrackableValue()));
            for (int untimed = 1; untimed < timedEvery && i < count; untimed++) {
                operation.run(i++);
            }
        }
        operations = i;
        ended = nanoTime.getAsLong();
        allocated = Threads.allocatedBytes() - allocatedBefore;
        return this;
    }

    /** Returns this thread's results. */
    public Outcome outcome() {
        return outcome(operations);
    }

    /** Returns this thread's results with an explicit count, for operations that each read many key-value pairs. */
    Outcome outcome(long counted) {
        return new Outcome(
                counted, (ended - started) / 1e9, micros(50), micros(99), micros(99.9), (double) allocated / counted);
    }

    private double micros(double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e3;
    }

    /** Combines the results of threads, from the first start to the last end: the threads may have taken turns. */
    static Outcome together(List<OperationTimer> clocks) {
        OperationTimer first = clocks.get(0);
        for (OperationTimer clock : clocks.subList(1, clocks.size())) {
            first.nanos.add(clock.nanos);
            first.operations += clock.operations;
            first.allocated += clock.allocated;
            first.started = Math.min(first.started, clock.started);
            first.ended = Math.max(first.ended, clock.ended);
        }
        return first.outcome();
    }

    /**
     * The results of a workload.
     *
     * @param allocated heap bytes allocated per operation
     */
    public record Outcome(
            long operations, double seconds, double p50Micros, double p99Micros, double p999Micros, double allocated) {
        public double perSecond() {
            return operations / seconds;
        }
    }
}
