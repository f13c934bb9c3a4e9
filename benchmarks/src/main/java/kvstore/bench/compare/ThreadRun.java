package kvstore.bench.compare;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.bench.workload.Threads;
import org.HdrHistogram.Histogram;

/**
 * Runs and times one thread's share of a workload. Steps are prepared, run and checked in groups, and only the run is
 * timed. This excludes key generation, value generation and the model from the measurement, although the store's
 * background work continues during the checks. Timing a step takes one clock read of about 25 ns.
 */
final class ThreadRun {
    private static final int GROUP = 64;
    private static final long LONGEST_NANOS = 600_000_000_000L;

    static {
        Threads.load();
    }

    private final KeyValueStore store;
    private final ReferenceModel model;
    private final Operation[] steps = new Operation[GROUP];
    private final LongSupplier clock;
    private final long phaseBegan;
    private long scannedBytes;
    final Histogram nanos = new Histogram(LONGEST_NANOS, 3);
    final Timeline timeline = new Timeline();
    long operations;
    long allocatedBytes;
    long putBytes;
    long writes;
    long wrong;

    /** @param phaseBegan the workload's start time, from {@code clock}, in nanoseconds */
    ThreadRun(KeyValueStore store, ReferenceModel model, int valueBytes, LongSupplier clock, long phaseBegan) {
        this.store = store;
        this.model = model;
        this.clock = clock;
        this.phaseBegan = phaseBegan;
        for (int i = 0; i < GROUP; i++) {
            steps[i] = new Operation(valueBytes);
        }
    }

    /** Runs {@code count} steps of a script and returns this lap. */
    ThreadRun run(int count, OperationGenerator.Writer script) throws IOException {
        for (int first = 0; first < count; first += GROUP) {
            group(first, Math.min(GROUP, count - first), script);
        }
        return this;
    }

    /** Runs a script until {@code stop} returns true, polling it once per group. Returns this lap. */
    ThreadRun runUntil(BooleanSupplier stop, OperationGenerator.Writer script) throws IOException {
        int first = 0;
        do {
            group(first, GROUP, script);
            first += GROUP;
        } while (!stop.getAsBoolean());
        return this;
    }

    /**
     * Scans the whole store, counting each key-value pair as an operation, and returns the number of bytes read.
     *
     * <p>Groups are read in a separate method, so that it becomes hot and the optimizing JIT compiles it early.
     */
    long walk() throws IOException {
        scannedBytes = 0;
        long allocatedBefore = Threads.allocatedBytes();
        long last = clock.getAsLong();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            int read;
            do {
                read = readGroup(cursor);
                long now = clock.getAsLong();
                timeline.add(last - phaseBegan, now - phaseBegan, read);
                operations += read;
                last = now;
            } while (read == GROUP);
        }
        allocatedBytes += Threads.allocatedBytes() - allocatedBefore;
        return scannedBytes;
    }

    private int readGroup(Cursor cursor) throws IOException {
        int read = 0;
        while (read < GROUP && cursor.next()) {
            scannedBytes += cursor.key().length + cursor.value().length;
            read++;
        }
        return read;
    }

    private void group(int first, int count, OperationGenerator.Writer script) throws IOException {
        for (int i = 0; i < count; i++) {
            script.write(first + i, steps[i]);
        }
        long allocatedBefore = Threads.allocatedBytes();
        long began = clock.getAsLong();
        long last = began;
        for (int i = 0; i < count; i++) {
            steps[i].run(store);
            long now = clock.getAsLong();
            nanos.recordValue(Math.min(now - last, LONGEST_NANOS));
            last = now;
        }
        allocatedBytes += Threads.allocatedBytes() - allocatedBefore;
        operations += count;
        timeline.add(began - phaseBegan, last - phaseBegan, count);
        for (int i = 0; i < count; i++) {
            wrong += model.isRight(steps[i]) ? 0 : 1;
            putBytes += steps[i].putBytes();
            writes += steps[i].putBytes() > 0 ? 1 : 0;
        }
    }
}
