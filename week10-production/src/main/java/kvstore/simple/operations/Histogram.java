package kvstore.simple.operations;

/**
 * Counts values in buckets, in constant memory. Each bucket has an inclusive upper bound, and the last one holds all
 * larger values. Not thread-safe.
 */
public final class Histogram {
    /** The bound of the last bucket. */
    public static final long INFINITE = Long.MAX_VALUE;

    private final long[] bounds;
    private final long[] counts;
    private long sum;

    /** @param bounds ascending, and ending with {@link #INFINITE} */
    public Histogram(long... bounds) {
        if (bounds.length == 0 || bounds[bounds.length - 1] != INFINITE) {
            throw new IllegalArgumentException("the last bound must be INFINITE");
        }
        this.bounds = bounds.clone();
        this.counts = new long[bounds.length];
    }

    /** Counts a value in the first bucket whose bound is at least that value, and adds it to the sum. */
    public void record(long value) {
        // exercise week10/simple-metrics
        int bucket = 0;
        while (value > bounds[bucket]) {
            bucket++;
        }
        counts[bucket]++;
        sum += value;
        // exercise ends
    }

    /** Returns the cumulative count: the number of values in all buckets whose bound is at most {@code bound}. */
    public long countUpTo(long bound) {
        // exercise week10/simple-metrics
        long count = 0;
        for (int bucket = 0; bucket < bounds.length && bounds[bucket] <= bound; bucket++) {
            count += counts[bucket];
        }
        return count;
        // exercise ends
    }

    /** Returns the lowest bound that at least {@code percent} (1 to 100) percent of the values stay within; 0 if empty. */
    public long percentile(int percent) {
        // exercise week10/simple-metrics
        long total = countUpTo(INFINITE);
        if (total == 0) {
            return 0;
        }
        int bucket = 0;
        while (100 * countUpTo(bounds[bucket]) < percent * total) {
            bucket++;
        }
        return bounds[bucket];
        // exercise ends
    }

    public long sum() {
        return sum;
    }
}
