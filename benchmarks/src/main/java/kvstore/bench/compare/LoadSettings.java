package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Workload;

/**
 * The benchmark parameters common to all contenders, passed to their processes as arguments.
 *
 * @param workloads the workloads, in execution order
 * @param entries the number of keys in a filled store
 * @param threads the number of threads per workload
 * @param compressiblePercent the percentage of each value that is one repeated byte; the rest is random
 * @param seed the seed for keys, values and their order
 * @param sizes the number of keys at each measured size of the store, in ascending order
 */
public record LoadSettings(
        List<Workload> workloads,
        int entries,
        int valueBytes,
        int threads,
        int compressiblePercent,
        KeyChoice keys,
        long seed,
        List<Integer> sizes) {
    private static final int OTHERS = 7;
    private static final int WARM_UP_SHARE = 4;
    private static final int LONGEST_WARM_UP = 50_000;
    private static final int SEEK_SHARE = 10;
    private static final int SYNC_SHARE = 100;
    private static final int MIN_TABLES = 16;
    private static final long MIN_MEMTABLE_BYTES = 256 << 10;
    private static final long MAX_MEMTABLE_BYTES = 4 << 20;
    private static final long MIN_READ_NANOS = 100_000_000;
    private static final long READ_NANOS_PER_KEY = 3_000;

    public LoadSettings {
        workloads = workloads.stream().distinct().sorted().toList();
        sizes = sizes.stream().distinct().sorted().toList();
    }

    /** Creates a load with a single size. */
    public LoadSettings(
            List<Workload> workloads,
            int entries,
            int valueBytes,
            int threads,
            int compressiblePercent,
            KeyChoice keys,
            long seed) {
        this(workloads, entries, valueBytes, threads, compressiblePercent, keys, seed, List.of(entries));
    }

    /** Returns a memtable size at which the data fills enough tables to show what compaction is for. */
    public long defaultMemtableBytes() {
        long share = Long.highestOneBit((long) entries * (Keys.BYTES + valueBytes) / MIN_TABLES);
        return Math.max(MIN_MEMTABLE_BYTES, Math.min(share, MAX_MEMTABLE_BYTES));
    }

    /** Returns this load at one of its sizes. */
    LoadSettings at(int size) {
        return new LoadSettings(workloads, size, valueBytes, threads, compressiblePercent, keys, seed, sizes);
    }

    /** Returns all sizes except the largest. */
    List<Integer> smallerSizes() {
        return sizes.subList(0, sizes.size() - 1);
    }

    boolean hasSeveralSizes() {
        return sizes.size() > 1;
    }

    /**
     * Returns whether a workload runs for {@link #readNanos} instead of a number of operations. Across sizes, read rates
     * differ a hundredfold, so any one count would be too short to measure or too long to wait for.
     */
    boolean isTimeBound(Workload workload) {
        return switch (workload) {
            case READRANDOM, READHOT, READMISSING, READSEQ, SEEKRANDOM, YCSB_C -> hasSeveralSizes();
            default -> false;
        };
    }

    long readNanos() {
        return Math.max(MIN_READ_NANOS, entries * READ_NANOS_PER_KEY);
    }

    /** Returns a workload's operation count. {@code readseq} runs full scans instead. */
    int operations(Workload workload) {
        return switch (workload) {
            case SEEKRANDOM, YCSB_E -> Math.max(1, entries / SEEK_SHARE);
            case FILLSYNC -> Math.max(1, entries / SYNC_SHARE);
            default -> entries;
        };
    }

    /** Returns a smaller load for warm-up, with different keys and values. */
    LoadSettings warmUp() {
        int fewer = Math.max(threads, Math.min(entries / WARM_UP_SHARE, LONGEST_WARM_UP));
        return new LoadSettings(workloads, fewer, valueBytes, threads, compressiblePercent, keys, ~seed, sizes);
    }

    List<String> toArguments() {
        List<String> arguments = new ArrayList<>(List.of(
                Integer.toString(entries),
                Integer.toString(valueBytes),
                Integer.toString(threads),
                Integer.toString(compressiblePercent),
                keys.name(),
                Long.toString(seed),
                sizes.stream().map(String::valueOf).collect(Collectors.joining(","))));
        workloads.forEach(workload -> arguments.add(workload.name()));
        return arguments;
    }

    static LoadSettings fromArguments(List<String> arguments) {
        return new LoadSettings(
                arguments.stream().skip(OTHERS).map(Workload::valueOf).toList(),
                Integer.parseInt(arguments.get(0)),
                Integer.parseInt(arguments.get(1)),
                Integer.parseInt(arguments.get(2)),
                Integer.parseInt(arguments.get(3)),
                KeyChoice.valueOf(arguments.get(4)),
                Long.parseLong(arguments.get(5)),
                Stream.of(arguments.get(6).split(",", -1)).map(Integer::valueOf).toList());
    }
}
