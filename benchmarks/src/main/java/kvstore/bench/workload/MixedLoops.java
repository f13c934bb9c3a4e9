package kvstore.bench.workload;

import java.io.IOException;
import kvstore.bench.store.Subject;

/** Single-threaded loops for the benchmarks of large stores. Not thread-safe. */
public final class MixedLoops {
    private final Subject store;
    private final Plan plan;
    private final Keys keys;
    private final Values values;
    private final byte[] key = new byte[Keys.BYTES];
    private long inserted;

    public MixedLoops(Subject store, Plan plan, Keys keys) {
        this.store = store;
        this.plan = plan;
        this.keys = keys;
        this.values = plan.values();
    }

    /**
     * Uses an empty store as a queue: puts a key at the end, scans for the first key, and deletes that key.
     *
     * @return the cycles per second
     */
    public double queue() throws IOException {
        byte[] first = new byte[Keys.BYTES];
        long started = System.nanoTime();
        for (long cycles = 1; ; cycles++) {
            Keys.inOrder(inserted++, key);
            store.put(key, values.get(cycles));
            if (store.scan(null, 1, (found, _) -> System.arraycopy(found, 0, first, 0, first.length)) == 0) {
                throw new IllegalStateException("a key is lost");
            }
            store.delete(first);
            double seconds = (System.nanoTime() - started) / 1e9;
            if (seconds > plan.mostSeconds()) {
                return cycles / seconds;
            }
        }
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
