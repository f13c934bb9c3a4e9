package kvstore.bench.growth;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;

/** The parameter that increases while the others stay constant. Saved results name it. */
public enum Sweep {
    /** The data size grows beyond the cache size; see {@code SizesCommand}. */
    SIZES;

    static final String AXIS = "Bytes of keys and values";

    /** The workloads measured at each step, in the order of the plots. */
    static final List<String> METRICS =
            List.of("readrandom", "readhot", "readmissing", "seekrandom", "readseq", "fillrandom");

    /** Data sizes as multiples of the cache size. */
    private static final double[] STEPS = {0.25, 0.5, 1, 2, 5, 10, 20, 50, 100};

    private static final int VALUE_BYTES = 100;

    public static List<Long> steps(GrowthSettings settings) {
        return Arrays.stream(STEPS)
                .mapToObj(times -> (long) (times * (double) settings.cacheBytes()))
                .filter(step -> step <= settings.dataBytes())
                .toList();
    }

    /** Returns the plan for one step. */
    static Plan plan(long step, GrowthSettings settings) {
        return new Plan(
                List.of(Workload.FILLRANDOM, Workload.READRANDOM),
                entriesOf(step),
                VALUE_BYTES,
                1,
                settings.memtableBytes(),
                settings.cacheBytes(),
                settings.seconds(),
                settings.seed());
    }

    /** Returns the number of key-value pairs that total {@code bytes}. */
    static long entriesOf(long bytes) {
        return Math.max(1, bytes / (Keys.BYTES + VALUE_BYTES));
    }

    /** Describes the parameters that stay constant. */
    static String constant(GrowthSettings settings) {
        return String.format(
                Locale.ROOT,
                "values of %d bytes, one thread; the cache has %d MiB",
                VALUE_BYTES,
                settings.cacheBytes() >> 20);
    }
}
