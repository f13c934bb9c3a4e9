package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Compression;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner.Limit;

/**
 * The benchmark parameters common to all contenders, passed to their processes as JSON.
 *
 * @param workloads the workloads, in execution order
 * @param entries the number of keys in a filled store
 * @param threads the number of threads per workload
 * @param compressiblePercent the percentage of each value that is one repeated byte; the rest is random
 * @param seed the seed for keys, values and their order
 * @param sizes the number of keys at each measured size of the store, in ascending order
 * @param from the user's data that replaces the generated keys and values, if any; {@code valueBytes} is then a mean
 */
public record LoadSettings(
        List<Workload> workloads,
        int entries,
        int valueBytes,
        int threads,
        int compressiblePercent,
        KeyChoice keys,
        long seed,
        List<Integer> sizes,
        List<Probe> probes,
        List<OwnData.Source> from) {
    private static final int LONGEST_WARM_UP = 10_000;
    private static final int SCAN_SHARE = 10;
    private static final int INSERTED_SHARE = 10;
    private static final int MORE_INSERTED = 1_000;
    private static final int SYNC_SHARE = 100;
    private static final int MIN_TABLES = 16;
    private static final long MIN_MEMTABLE_BYTES = 256 << 10;
    private static final long MAX_MEMTABLE_BYTES = 4 << 20;
    private static final long MIN_READ_NANOS = 30_000_000;
    private static final long READ_NANOS_PER_KEY = 3_000;

    public LoadSettings {
        workloads = workloads.stream().distinct().sorted().toList();
        sizes = sizes.stream().distinct().sorted().toList();
        probes = probes.stream().distinct().sorted().toList();
    }

    /** Returns a memtable size at which the data fills enough tables to show what compaction is for. */
    public long defaultMemtableBytes() {
        long share = Long.highestOneBit((long) entries * (Keys.BYTES + valueBytes) / MIN_TABLES);
        return Math.max(MIN_MEMTABLE_BYTES, Math.min(share, MAX_MEMTABLE_BYTES));
    }

    /** Returns this load with a further probe. */
    public LoadSettings with(Probe probe) {
        List<Probe> all = Stream.concat(probes.stream(), Stream.of(probe)).toList();
        return new LoadSettings(
                workloads, entries, valueBytes, threads, compressiblePercent, keys, seed, sizes, all, from);
    }

    /** Returns this load at one of its sizes. */
    LoadSettings at(int size) {
        return new LoadSettings(
                workloads, size, valueBytes, threads, compressiblePercent, keys, seed, sizes, probes, from);
    }

    /** Returns the load of {@link Probe#BURST}: one thread puts a little more than a memtable of this size holds. */
    LoadSettings burst(long memtableBytes) {
        int count = 1 + (int) Math.ceilDiv(memtableBytes + memtableBytes / 4, Keys.BYTES + valueBytes);
        return new LoadSettings(
                List.of(Workload.FILLRANDOM),
                count,
                valueBytes,
                1,
                compressiblePercent,
                keys,
                seed,
                List.of(count),
                List.of(),
                List.of());
    }

    /** Returns all sizes except the largest. */
    List<Integer> smallerSizes() {
        return sizes.subList(0, sizes.size() - 1);
    }

    boolean hasSeveralSizes() {
        return sizes.size() > 1;
    }

    Plan plan() {
        return new Plan(workloads, entries, valueBytes, threads, 0, 0, 0, seed)
                .with(Compression.NONE, compressiblePercent, 0);
    }

    /**
     * Returns the workloads of each store. {@code fillseq} and {@code fillsync} have their own; the others follow {@code
     * fillrandom}.
     */
    List<List<Workload>> stores() {
        List<List<Workload>> stores = new ArrayList<>();
        workloads.stream().filter(workload -> !workload.needsFilledStore()).forEach(own -> stores.add(List.of(own)));
        if (workloads.stream().anyMatch(Workload::needsFilledStore)) {
            stores.add(Stream.concat(Stream.of(Workload.FILLRANDOM), workloads.stream())
                    .filter(Workload::needsFilledStore)
                    .distinct()
                    .toList());
        }
        return stores;
    }

    /** Returns the number of keys in the last store after its fill. */
    int filledKeys() {
        return (int) limit(stores().getLast().getFirst()).operations();
    }

    /** Returns the most keys that the workloads of one store insert after its fill. */
    int inserted(List<Workload> ofStore) {
        long inserting = ofStore.stream()
                .filter(workload -> workload == Workload.YCSB_D || workload == Workload.YCSB_E)
                .count();
        return (int) inserting * (entries / INSERTED_SHARE + MORE_INSERTED);
    }

    /**
     * Read-only workloads run for a time: read rates differ a hundredfold, so any one count would be too short to measure
     * or too long to wait for.
     */
    Limit limit(Workload workload) {
        if (workload.isReadOnly()) {
            return new Limit(Long.MAX_VALUE, Math.max(MIN_READ_NANOS, entries * READ_NANOS_PER_KEY));
        }
        int share = switch (workload) {
            case YCSB_E -> SCAN_SHARE;
            case FILLSYNC -> SYNC_SHARE;
            default -> 1;
        };
        return new Limit(Math.max(1, entries / share), Long.MAX_VALUE);
    }

    /** Returns the load of a warm-up, with different keys and values. */
    LoadSettings warmUp() {
        int fewer = Math.min(entries, LONGEST_WARM_UP);
        return new LoadSettings(
                workloads, fewer, valueBytes, threads, compressiblePercent, keys, ~seed, sizes, probes, from);
    }
}
