package kvstore.bench.workload;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.Compression;
import kvstore.bench.store.SubjectProvider;

/**
 * The benchmark parameters common to all stores, passed to the worker process as arguments.
 *
 * @param count the number of keys in the store
 * @param mostSeconds the duration of each workload, except those that write or delete every key once, which run to
 *     completion
 * @param compression the compression for stores that support it
 * @param compressiblePercent the percentage of each value that is one repeated byte; the rest is random
 * @param writesPerSecond the rate limit of the writer in readwhilewriting and in a paced fill, or 0 for no limit
 */
public record Plan(
        List<Workload> workloads,
        long count,
        int valueBytes,
        int threads,
        long memtableBytes,
        long cacheBytes,
        long mostSeconds,
        long seed,
        Compression compression,
        int compressiblePercent,
        int writesPerSecond) {
    /** The approximate number of memtables that a warm-up fills. */
    private static final int WARM_UP_MEMTABLES = 8;

    /** The minimum memtable size of a warm-up. */
    private static final long LEAST_MEMTABLE_BYTES = 1 << 20;

    public Plan {
        compression = Objects.requireNonNullElse(compression, Compression.NONE); // absent in older reports
    }

    /** Creates a plan without compression and with incompressible values. */
    public Plan(
            List<Workload> workloads,
            long count,
            int valueBytes,
            int threads,
            long memtableBytes,
            long cacheBytes,
            long mostSeconds,
            long seed) {
        this(
                workloads,
                count,
                valueBytes,
                threads,
                memtableBytes,
                cacheBytes,
                mostSeconds,
                seed,
                Compression.NONE,
                0,
                0);
    }

    /** Returns the total size of the keys and values. */
    public long payloadBytes() {
        return count * (Keys.BYTES + valueBytes);
    }

    /** Returns how many of {@code total} entries or operations belong to a thread. They are assigned round-robin. */
    long shareOf(long total, int thread) {
        return total / threads + (thread < total % threads ? 1 : 0);
    }

    public SubjectProvider.Settings settings(boolean sync) {
        return new SubjectProvider.Settings(sync, memtableBytes, cacheBytes, compression);
    }

    /** Returns a copy with only the matching workloads. */
    public Plan only(Predicate<Workload> wanted) {
        return with(workloads.stream().filter(wanted).toList(), count, threads, memtableBytes, mostSeconds);
    }

    public Plan withCount(long other) {
        return with(workloads, other, threads, memtableBytes, mostSeconds);
    }

    public Plan withThreads(int other) {
        return with(workloads, count, other, memtableBytes, mostSeconds);
    }

    /**
     * Returns a smaller plan for JIT warm-up. Its memtable is smaller too: a full-size one would never fill, so
     * flushes, compactions and table reads would be compiled during the measurement.
     */
    public Plan warmUp(long maxEntries) {
        Plan small = withCount(Math.min(count, maxEntries));
        long memtable = Math.max(LEAST_MEMTABLE_BYTES, small.payloadBytes() / WARM_UP_MEMTABLES);
        return with(workloads, small.count, threads, Math.min(memtableBytes, memtable), 1);
    }

    private Plan with(List<Workload> run, long entries, int threadCount, long memtable, long seconds) {
        return new Plan(
                run,
                entries,
                valueBytes,
                threadCount,
                memtable,
                cacheBytes,
                seconds,
                seed,
                compression,
                compressiblePercent,
                writesPerSecond);
    }

    /** Returns a copy with the given compression, compressible percentage and writer rate limit. */
    public Plan with(Compression other, int percent, int pace) {
        return new Plan(
                workloads,
                count,
                valueBytes,
                threads,
                memtableBytes,
                cacheBytes,
                mostSeconds,
                seed,
                other,
                percent,
                pace);
    }

    public boolean compresses() {
        return compression != Compression.NONE;
    }

    /** Describes the values, such as {@code values of 100 random bytes}. */
    public String valuesTitle() {
        return "values of " + valueBytes
                + (compressiblePercent == 0
                        ? " random bytes"
                        : String.format(
                                Locale.ROOT,
                                " bytes, %d %% of which are the same byte and the rest random",
                                compressiblePercent));
    }

    /** Returns a generator of the values. */
    public Values values() {
        return new Values(valueBytes, seed, compressiblePercent);
    }

    /**
     * Encodes the plan as program arguments. JSON is avoided because its library would count toward the store's memory
     * use.
     */
    public List<String> toArguments() {
        Stream<Object> sizes = Stream.of(count, valueBytes, threads, memtableBytes, cacheBytes, mostSeconds, seed);
        Stream<Object> others = Stream.of(compression.name(), compressiblePercent, writesPerSecond);
        return Stream.concat(Stream.concat(sizes, others), workloads.stream().map(Workload::id))
                .map(String::valueOf)
                .toList();
    }

    public static Plan fromArguments(List<String> arguments) {
        return new Plan(
                Workload.named(arguments.subList(10, arguments.size())),
                Long.parseLong(arguments.get(0)),
                Integer.parseInt(arguments.get(1)),
                Integer.parseInt(arguments.get(2)),
                Long.parseLong(arguments.get(3)),
                Long.parseLong(arguments.get(4)),
                Long.parseLong(arguments.get(5)),
                Long.parseLong(arguments.get(6)),
                Compression.valueOf(arguments.get(7)),
                Integer.parseInt(arguments.get(8)),
                Integer.parseInt(arguments.get(9)));
    }
}
