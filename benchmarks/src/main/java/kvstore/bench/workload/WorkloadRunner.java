package kvstore.bench.workload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kvstore.bench.store.Subject;
import org.HdrHistogram.Histogram;

/** Runs and times workloads on an open store, for {@code kv compare} and {@code kv bench}. Not thread-safe. */
public final class WorkloadRunner {
    private final Subject store;
    private final Plan plan;
    private final KeyChoice distribution;
    private final KeyModel model;
    private final LongSupplier clock;
    private final Map<Workload, Integer> repetitions = new EnumMap<>(Workload.class);

    /**
     * When a workload ends. One that writes or deletes every key also ends after the last key.
     *
     * @param operations of all threads together; {@code readseq} counts key-value pairs, and completes each scan
     */
    public record Limit(long operations, long nanos) {
        public static final Limit NONE = new Limit(Long.MAX_VALUE, Long.MAX_VALUE);

        public static Limit of(long operations, long seconds) {
            return new Limit(operations, TimeUnit.SECONDS.toNanos(seconds));
        }
    }

    /**
     * The results of a workload.
     *
     * @param allocated heap bytes allocated per operation
     * @param nanos the latencies
     * @param timeline the throughput in slices of {@code sliceMillis}; empty unless every operation was timed
     * @param putBytes the size of the keys and values written
     */
    public record Outcome(
            long operations,
            double seconds,
            double allocated,
            Histogram nanos,
            double sliceMillis,
            List<Double> timeline,
            long putBytes,
            long writes,
            long wrong) {
        public double perSecond() {
            return operations / seconds;
        }

        public double micros(double percentile) {
            return nanos.getValueAtPercentile(percentile) / 1e3;
        }
    }

    /**
     * Creates a runner that times as db_bench does: the clock never stops, and every eighth operation is timed by itself.
     * A get that misses its key throws {@link IllegalStateException}.
     */
    public static WorkloadRunner of(Subject store, Plan plan, Keys keys) {
        return new WorkloadRunner(store, plan, KeyChoice.USUAL, new KeyModel(plan, keys), System::nanoTime);
    }

    /** Creates a runner that times and checks every operation. The clock stops during the checks. */
    public static WorkloadRunner checked(
            Subject store, Plan plan, KeyChoice distribution, ReferenceModel model, LongSupplier clock) {
        return new WorkloadRunner(store, plan, distribution, model, clock);
    }

    WorkloadRunner(Subject store, Plan plan, KeyChoice distribution, KeyModel model, LongSupplier clock) {
        this.store = store;
        this.plan = plan;
        this.distribution = distribution;
        this.model = model;
        this.clock = clock;
    }

    /** Runs a workload for the plan's time, or to its end if it writes or deletes every key once. */
    public Outcome run(Workload workload) throws IOException {
        return run(workload, workload.visitsEveryKey() ? Limit.NONE : Limit.of(Long.MAX_VALUE, plan.mostSeconds()));
    }

    public Outcome run(Workload workload, Limit limit) throws IOException {
        return runParts(workload, limit).getFirst();
    }

    /** Returns the outcome of the plan's threads, followed by that of the writer in {@code readwhilewriting}. */
    public List<Outcome> runParts(Workload workload, Limit limit) throws IOException {
        long began = clock.getAsLong();
        BooleanSupplier late = () -> clock.getAsLong() - began >= limit.nanos();
        if (workload == Workload.READSEQ) {
            return List.of(outcome(List.of(thread(began, 0).scan(limit.operations(), late))));
        }
        // A repetition with the same random keys would find them cached.
        long seed = plan.seed() + repetitions.merge(workload, 1, Integer::sum) - 1;
        long operations = workload.visitsEveryKey() ? Math.min(limit.operations(), plan.count()) : limit.operations();
        AtomicBoolean finished = new AtomicBoolean();
        List<Callable<ThreadRun>> threads = new ArrayList<>();
        for (int thread = 0; thread < plan.threads(); thread++) {
            OperationGenerator.Writer script = OperationGenerator.of(workload, plan, distribution, model, thread, seed);
            long share = plan.shareOf(operations, thread);
            ThreadRun run = thread(began, 0);
            threads.add(() -> {
                try {
                    return run.run(share, late, script);
                } finally {
                    finished.set(true);
                }
            });
        }
        if (workload != Workload.READWHILEWRITING) {
            return List.of(outcome(Threads.together(threads)));
        }
        OperationGenerator.Writer writes =
                OperationGenerator.of(workload, plan, distribution, model, plan.threads(), seed);
        threads.add(() -> thread(began, plan.writesPerSecond()).run(Long.MAX_VALUE, finished::get, writes));
        List<ThreadRun> done = Threads.together(threads);
        return List.of(outcome(done.subList(0, plan.threads())), outcome(List.of(done.getLast())));
    }

    private ThreadRun thread(long began, int perSecond) {
        return new ThreadRun(store, model, plan.valueBytes(), perSecond, clock, began);
    }

    private Outcome outcome(List<ThreadRun> threads) {
        ThreadRun all = threads.getFirst();
        threads.stream().skip(1).forEach(all::add);
        Outcome outcome = all.outcome();
        if (outcome.wrong() > 0 && !(model instanceof ReferenceModel)) {
            throw new IllegalStateException("a key is lost, or was found although it was never written");
        }
        return outcome;
    }
}
