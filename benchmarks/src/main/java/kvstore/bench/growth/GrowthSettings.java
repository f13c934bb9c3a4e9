package kvstore.bench.growth;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;

/**
 * The range of the sweep and the duration of each step.
 *
 * @param dataBytes the maximum total size of keys and values
 * @param seconds the duration of the read workloads, and of repeatedly filling a small store
 */
public record GrowthSettings(long dataBytes, long memtableBytes, long cacheBytes, long seconds, long seed) {
    /** Data sizes as multiples of the cache size. */
    private static final double[] STEPS = {0.25, 0.5, 1, 2, 5, 10, 20, 50, 100};

    private static final int VALUE_BYTES = 100;

    public List<Long> steps() {
        return Arrays.stream(STEPS)
                .mapToObj(times -> (long) (times * (double) cacheBytes))
                .filter(step -> step <= dataBytes)
                .toList();
    }

    /** Returns the plan for one step. */
    Plan plan(long step) {
        return new Plan(
                List.of(Workload.FILLRANDOM, Workload.READRANDOM),
                Math.max(1, step / (Keys.BYTES + VALUE_BYTES)),
                VALUE_BYTES,
                1,
                memtableBytes,
                cacheBytes,
                seconds,
                seed);
    }

    /** Describes the parameters that stay constant. */
    String constant() {
        return String.format(
                Locale.ROOT, "values of %d bytes, one thread; the cache has %d MiB", VALUE_BYTES, cacheBytes >> 20);
    }
}
