package kvstore.bench.workload;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kvstore.bench.store.Subject;
import org.HdrHistogram.Histogram;

/**
 * Runs and times one thread's share of a workload. Steps are prepared, run and checked in groups.
 *
 * <p>With a {@link ReferenceModel}, only the run is timed. This excludes key generation, value generation and the model
 * from the measurement, although the store's background work continues during the checks. Timing a step takes one clock
 * read of about 25 ns. Otherwise the whole time counts, and only every eighth step is timed by itself.
 */
final class ThreadRun {
    private static final int GROUP = 64;
    private static final int MAX_GROUP_BYTES = 1 << 20;
    private static final int SAMPLED_EVERY = 8;
    private static final long LONGEST_NANOS = 600_000_000_000L;

    static {
        Threads.load();
    }

    private final Subject store;
    private final KeyModel model;
    private final boolean timesEveryStep;
    private final Operation[] steps;
    private final int perSecond;
    private final LongSupplier clock;
    private final long phaseBegan;
    private final Histogram nanos = new Histogram(LONGEST_NANOS, 3);
    private final Timeline timeline = new Timeline();

    private long started;
    private long ended;
    private long operations;
    private long allocatedBytes;
    private long scannedBytes;
    private long putBytes;
    private long writes;
    private long wrong;

    /**
     * @param perSecond the rate limit, or 0 for none
     * @param phaseBegan the workload's start time, from {@code clock}, in nanoseconds
     */
    ThreadRun(Subject store, KeyModel model, int valueBytes, int perSecond, LongSupplier clock, long phaseBegan) {
        this.store = store;
        this.model = model;
        this.timesEveryStep = model instanceof ReferenceModel;
        this.perSecond = perSecond;
        this.clock = clock;
        this.phaseBegan = phaseBegan;
        int group = perSecond > 0 ? SAMPLED_EVERY : GROUP;
        this.steps = new Operation[Math.clamp(MAX_GROUP_BYTES / (valueBytes + 1), 1, group)];
        for (int i = 0; i < steps.length; i++) {
            steps[i] = new Operation(valueBytes);
        }
    }

    /** Runs {@code count} steps of a script, or fewer if {@code stop} returns true after a group. Returns this run. */
    ThreadRun run(long count, BooleanSupplier stop, OperationGenerator.Writer script) throws IOException {
        RateLimiter pace = new RateLimiter(perSecond);
        started = clock.getAsLong();
        do {
            pace.await(operations);
            group((int) Math.min(steps.length, count - operations), script);
        } while (operations < count && !stop.getAsBoolean());
        ended = clock.getAsLong();
        return this;
    }

    private void group(int count, OperationGenerator.Writer script) throws IOException {
        for (int i = 0; i < count; i++) {
            script.write((int) operations + i, steps[i]);
        }
        long allocatedBefore = Threads.allocatedBytes();
        long began = clock.getAsLong();
        long last = began;
        for (int i = 0; i < count; i++) {
            boolean timed = timesEveryStep || i % SAMPLED_EVERY == 0;
            long before = timed && !timesEveryStep ? clock.getAsLong() : last;
            steps[i].run(store);
            if (timed) {
                last = clock.getAsLong();
                nanos.recordValue(Math.min(last - before, LONGEST_NANOS));
            }
        }
        allocatedBytes += Threads.allocatedBytes() - allocatedBefore;
        operations += count;
        if (timesEveryStep) {
            timeline.add(began - phaseBegan, last - phaseBegan, count);
        }
        for (int i = 0; i < count; i++) {
            wrong += model.isRight(steps[i]) ? 0 : 1;
            steps[i].found.clear(); // or the results would count as the store's heap until this thread has exited
            putBytes += steps[i].putBytes();
            writes += steps[i].putBytes() > 0 ? 1 : 0;
        }
    }

    /** Repeats full scans, at least once, until {@code count} key-value pairs are read or {@code stop} returns true. */
    ThreadRun scan(long count, BooleanSupplier stop) throws IOException {
        long allocatedBefore = Threads.allocatedBytes();
        long passes = 0;
        started = clock.getAsLong();
        ended = started;
        do {
            long began = ended;
            long read = store.scan(null, Long.MAX_VALUE, (key, value) -> scannedBytes += key.length + value.length);
            ended = clock.getAsLong();
            operations += read;
            passes++;
            if (timesEveryStep) {
                timeline.add(began - phaseBegan, ended - phaseBegan, (int) read);
            } else {
                nanos.recordValue(Math.min(ended - began, LONGEST_NANOS));
            }
        } while (operations < count && !stop.getAsBoolean());
        allocatedBytes += Threads.allocatedBytes() - allocatedBefore;
        if (model instanceof ReferenceModel reference) { // an additional, untimed scan checks the contents
            wrong = reference.wrongEntries(store) + (scannedBytes == passes * reference.liveBytes() ? 0 : 1);
        }
        return this;
    }

    /** Adds another thread's results. The time is from the first start to the last end: threads may have taken turns. */
    void add(ThreadRun other) {
        nanos.add(other.nanos);
        timeline.add(other.timeline);
        started = Math.min(started, other.started);
        ended = Math.max(ended, other.ended);
        operations += other.operations;
        allocatedBytes += other.allocatedBytes;
        putBytes += other.putBytes;
        writes += other.writes;
        wrong += other.wrong;
    }

    WorkloadRunner.Outcome outcome() {
        return new WorkloadRunner.Outcome(
                operations,
                Math.max(1, timesEveryStep ? timeline.busyNanos() : ended - started) / 1e9,
                (double) allocatedBytes / Math.max(1, operations),
                nanos,
                timeline.sliceMillis(),
                timeline.perSecond(),
                putBytes,
                writes,
                wrong);
    }
}
