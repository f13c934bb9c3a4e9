package kvstore.bench.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import kvstore.bench.store.Subject;

/** The timed read and write loops of the workloads. Each thread has its own {@link OperationTimer}. */
public record WorkloadLoops(Plan plan, Keys keys) {
    /** A time limit that is effectively unlimited. */
    public static final long NO_LIMIT = Integer.MAX_VALUE;

    /** Generates the i-th key to write. */
    @FunctionalInterface
    public interface Order {
        void key(long i, byte[] key);
    }

    /** Writes all keys of the plan, assigning them to the threads round-robin. */
    public OperationTimer.Outcome fill(Subject subject, int threads, Order order, long maxSeconds) throws Exception {
        List<Callable<OperationTimer>> writers = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            int first = thread;
            Values values = plan.values(plan.seed() + first); // before the first thread starts the clock
            writers.add(() -> {
                byte[] key = new byte[Keys.BYTES];
                long own = (plan.count() - first + threads - 1) / threads; // distributes the remainder too
                return new OperationTimer(maxSeconds).run(own, i -> {
                    order.key(i * threads + first, key);
                    subject.put(key, values.get(i));
                });
            });
        }
        return OperationTimer.together(Threads.together(writers));
    }

    /**
     * Runs a read-only workload.
     *
     * @param most the maximum number of operations per thread; the time limit may end the workload sooner
     */
    public OperationTimer.Outcome read(Workload workload, Subject subject, long most) throws Exception {
        return switch (workload) {
            case READRANDOM, READHOT -> get(subject, most, workload.keysOutOf(plan.count()));
            case READMISSING -> readMissing(subject, most);
            case READSEQ -> readSequentially(subject, most);
            case SEEKRANDOM -> seek(subject, most);
            default -> throw new IllegalArgumentException("it does not only read: workload=" + workload);
        };
    }

    /** Gets random keys among the first {@code outOf}, all of which must exist. */
    private OperationTimer.Outcome get(Subject subject, long most, long outOf) throws Exception {
        List<Callable<OperationTimer>> readers = new ArrayList<>();
        for (int thread = 0; thread < plan.threads(); thread++) {
            long seed = plan.seed() + thread;
            readers.add(() -> {
                byte[] key = new byte[Keys.BYTES];
                return new OperationTimer(plan.mostSeconds()).run(most, i -> {
                    keys.shuffled(Math.floorMod(Keys.mix(i + seed * plan.count()), outOf), key);
                    if (subject.get(key) == null) {
                        throw new IllegalStateException("a key is lost");
                    }
                });
            });
        }
        return OperationTimer.together(Threads.together(readers));
    }

    /** Gets absent keys that sort between existing ones. */
    private OperationTimer.Outcome readMissing(Subject subject, long most) throws Exception {
        byte[] key = new byte[Keys.BYTES];
        return new OperationTimer(plan.mostSeconds())
                .run(most, i -> {
                    Keys.missingAfter(keys.permuted(i % plan.count()), key);
                    if (subject.get(key) != null) {
                        throw new IllegalStateException("a key is there that was never written");
                    }
                })
                .outcome();
    }

    /** Runs short range scans from random keys. */
    private OperationTimer.Outcome seek(Subject subject, long most) throws Exception {
        byte[] key = new byte[Keys.BYTES];
        long[] bytes = new long[1];
        return new OperationTimer(plan.mostSeconds())
                .run(most, i -> {
                    keys.shuffled(i % plan.count(), key);
                    subject.scan(key, Workload.SEEK_ENTRIES, (found, value) -> bytes[0] += found.length + value.length);
                })
                .outcome();
    }

    /** Repeats full scans, at least once, until {@code entries} pairs have been read or the time is up. */
    private OperationTimer.Outcome readSequentially(Subject subject, long entries) throws Exception {
        long passes = Math.max(1, entries / plan.count());
        long[] bytes = new long[1];
        long[] read = new long[1];
        OperationTimer clock = OperationTimer.ofLongOperations(plan.mostSeconds())
                .run(
                        passes,
                        i -> read[0] += subject.scan(
                                null, Long.MAX_VALUE, (key, value) -> bytes[0] += key.length + value.length));
        return clock.outcome(read[0]);
    }

    /** Runs a writer and a reader concurrently, and returns their clocks in that order. */
    public List<OperationTimer> readWhileWriting(Subject subject, Keys otherOrder) throws Exception {
        return Threads.together(List.of(
                () -> {
                    byte[] key = new byte[Keys.BYTES];
                    Values values = plan.values(plan.seed());
                    RateLimiter pace = new RateLimiter(plan.writesPerSecond());
                    return new OperationTimer(plan.mostSeconds()).run(Long.MAX_VALUE, pace, i -> {
                        keys.shuffled(i % plan.count(), key);
                        subject.put(key, values.get(i));
                    });
                },
                () -> {
                    byte[] key = new byte[Keys.BYTES];
                    return new OperationTimer(plan.mostSeconds()).run(Long.MAX_VALUE, i -> {
                        otherOrder.shuffled(i % plan.count(), key);
                        if (subject.get(key) == null) {
                            throw new IllegalStateException("a key is lost");
                        }
                    });
                }));
    }

    /** Deletes every key. */
    public OperationTimer.Outcome delete(Subject subject, Keys otherOrder) throws Exception {
        byte[] key = new byte[Keys.BYTES];
        return new OperationTimer(NO_LIMIT)
                .run(plan.count(), i -> {
                    otherOrder.shuffled(i, key);
                    subject.delete(key);
                })
                .outcome();
    }
}
