package kvstore.bench.growth;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;

/** A parameter sweep: one parameter increases while the others stay constant. */
public enum Sweep {
    ENTRIES("entries", "Entries in the store"),
    VALUES("values", "Bytes of a value"),
    THREADS("threads", "Threads"),

    /** The data size grows beyond the cache size; see {@code SizesCommand}. */
    SIZES("sizes", "Bytes of keys and values");

    /** The parameters that {@code benchmarks/run growth} varies. */
    public static final List<Sweep> GROWN = List.of(ENTRIES, VALUES, THREADS);

    private static final long[] ENTRY_STEPS = {10_000, 30_000, 100_000, 300_000, 1_000_000, 3_000_000, 10_000_000};
    private static final long[] VALUE_STEPS = {10, 100, 1 << 10, 10 << 10, 100 << 10, 1 << 20};
    private static final long[] THREAD_STEPS = {1, 2, 4, 8, 16};

    /** Data sizes as multiples of the cache size. */
    private static final double[] SIZE_STEPS = {0.25, 0.5, 1, 2, 5, 10, 20, 50, 100};

    private static final long DEFAULT_ENTRIES = 1_000_000;
    private static final int DEFAULT_VALUE_BYTES = 100;

    private final String id;
    private final String axis;

    Sweep(String id, String axis) {
        this.id = id;
        this.axis = axis;
    }

    String id() {
        return id;
    }

    /** Returns the label of the x axis. */
    String axis() {
        return axis;
    }

    /** Returns the workloads measured at each step, in order. */
    List<String> metrics() {
        return switch (this) {
            case ENTRIES, VALUES -> List.of("fillrandom", "readrandom");
            case THREADS -> List.of("fillrandom", "fillsync", "readrandom");
            case SIZES -> List.of("readrandom", "readhot", "readmissing", "seekrandom", "readseq", "fillrandom");
        };
    }

    public List<Long> steps(GrowthSettings settings) {
        LongStream steps = switch (this) {
            case ENTRIES -> Arrays.stream(ENTRY_STEPS).filter(step -> step <= settings.mostEntries());
            case VALUES -> Arrays.stream(VALUE_STEPS);
            case THREADS -> Arrays.stream(THREAD_STEPS);
            case SIZES ->
                Arrays.stream(SIZE_STEPS)
                        .mapToLong(times -> (long) (times * (double) settings.cacheBytes()))
                        .filter(step -> step <= settings.dataBytes());
        };
        return steps.boxed().toList();
    }

    /** Returns the plan for one step. */
    Plan plan(long step, GrowthSettings settings) {
        long count = Math.min(DEFAULT_ENTRIES, settings.mostEntries());
        int valueBytes = DEFAULT_VALUE_BYTES;
        int threads = 1;
        switch (this) {
            case ENTRIES -> count = step;
            case VALUES -> {
                valueBytes = (int) step;
                count = Math.min(count, Math.max(1, settings.dataBytes() / (Keys.BYTES + step)));
            }
            case THREADS -> threads = (int) step;
            case SIZES -> count = entriesOf(step);
        }
        return new Plan(
                List.of(Workload.FILLRANDOM, Workload.READRANDOM),
                count,
                valueBytes,
                threads,
                settings.memtableBytes(),
                settings.cacheBytes(),
                settings.seconds(),
                settings.seed());
    }

    /** Returns the number of key-value pairs that total {@code bytes} at the default value size. */
    static long entriesOf(long bytes) {
        return Math.max(1, bytes / (Keys.BYTES + DEFAULT_VALUE_BYTES));
    }

    /** Describes the parameters that stay constant. */
    String constant(GrowthSettings settings) {
        Plan plan = plan(steps(settings).get(0), settings);
        return switch (this) {
            case ENTRIES -> String.format(Locale.ROOT, "values of %d bytes, one thread", plan.valueBytes());
            case VALUES ->
                String.format(
                        Locale.ROOT,
                        "%,d entries, or fewer so that there are no more than %,d MB; one thread",
                        plan.count(),
                        settings.dataBytes() / 1_000_000);
            case SIZES ->
                String.format(
                        Locale.ROOT,
                        "values of %d bytes, one thread; the cache has %d MiB",
                        plan.valueBytes(),
                        settings.cacheBytes() >> 20);
            case THREADS ->
                String.format(Locale.ROOT, "%,d entries, values of %d bytes", plan.count(), plan.valueBytes());
        };
    }

    public static Sweep named(String id) {
        return Arrays.stream(values())
                .filter(sweep -> sweep.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nothing grows that is called '" + id + "'; there are "
                        + Arrays.stream(values()).map(Sweep::id).collect(Collectors.joining(", "))));
    }
}
