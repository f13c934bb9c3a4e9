package kvstore.bench.workload;

import java.io.IOException;
import java.util.SplittableRandom;
import kvstore.bench.store.Subject;
import org.apache.commons.rng.sampling.distribution.DiscreteSampler;
import org.apache.commons.rng.sampling.distribution.RejectionInversionZipfSampler;

/** Single-threaded loops that mix reads and writes on any {@link Subject}. Not thread-safe. */
public final class MixedLoops {
    private static final double ZIPF_EXPONENT = 0.99;
    private static final int MAX_SCANNED = 100;

    private final Subject store;
    private final Plan plan;
    private final Keys keys;
    private final Values values;
    private final SplittableRandom random;
    private final DiscreteSampler ranks;
    private final byte[] key = new byte[Keys.BYTES];
    private long inserted;

    public MixedLoops(Subject store, Plan plan, Keys keys) {
        this.store = store;
        this.plan = plan;
        this.keys = keys;
        this.values = plan.values(plan.seed());
        this.random = new SplittableRandom(plan.seed());
        this.ranks = RejectionInversionZipfSampler.of(random::nextLong, Math.toIntExact(plan.count()), ZIPF_EXPONENT);
    }

    /** Runs a YCSB workload on a store that holds all keys of the plan. */
    public OperationTimer.Outcome ycsb(Workload workload) throws Exception {
        return new OperationTimer(plan.mostSeconds())
                .run(Long.MAX_VALUE, i -> step(workload, random.nextInt(100), i))
                .outcome();
    }

    private void step(Workload workload, int percent, long i) throws IOException {
        long rank = ranks.sample() - 1L;
        select(workload == Workload.YCSB_D ? plan.count() + inserted - 1 - rank : rank);
        int reads = switch (workload) {
            case YCSB_A, YCSB_F -> 50;
            case YCSB_B, YCSB_D, YCSB_E -> 95;
            case YCSB_C -> 100;
            default -> throw new IllegalArgumentException("not a YCSB workload: workload=" + workload);
        };
        if (percent < reads && workload == Workload.YCSB_E) {
            store.scan(key, random.nextInt(1, MAX_SCANNED + 1), (found, value) -> {});
        } else if ((percent < reads || workload == Workload.YCSB_F) && store.get(key) == null) {
            throw new IllegalStateException("a key is lost");
        }
        if (percent >= reads) {
            if (workload == Workload.YCSB_D || workload == Workload.YCSB_E) {
                select(plan.count() + inserted++);
            }
            store.put(key, values.get(i));
        }
    }

    /** Sets {@link #key} to the n-th key in insertion order. New keys sort between the plan's keys. */
    private void select(long n) {
        if (n < plan.count()) {
            keys.shuffled(n, key);
        } else {
            Keys.missingAfter(keys.permuted(n % plan.count()), key);
        }
    }

    /** Uses an empty store as a queue: puts a key at the end, scans for the first key, and deletes that key. */
    public OperationTimer.Outcome queue() throws Exception {
        byte[] first = new byte[Keys.BYTES];
        return new OperationTimer(plan.mostSeconds())
                .run(Long.MAX_VALUE, i -> {
                    Keys.inOrder(inserted++, key);
                    store.put(key, values.get(i));
                    if (store.scan(null, 1, (found, value) -> System.arraycopy(found, 0, first, 0, first.length))
                            == 0) {
                        throw new IllegalStateException("a key is lost");
                    }
                    store.delete(first);
                })
                .outcome();
    }

    /** Puts all keys of the plan in random order, at the plan's rate limit. */
    public TailLatency fill() throws Exception {
        TailLatency latency = new TailLatency(System.nanoTime());
        RateLimiter pace = new RateLimiter(plan.writesPerSecond());
        for (long i = 0; i < plan.count(); i++) {
            keys.shuffled(i, key);
            pace.await(i);
            store.put(key, values.get(i));
            latency.record(pace.dueNanos(i), System.nanoTime());
        }
        return latency;
    }
}
