package kvstore.bench.workload;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The benchmark workloads, in execution order. The names are from LevelDB's db_bench and from YCSB (Cooper et al.,
 * "Benchmarking Cloud Serving Systems with YCSB", 2010).
 */
public enum Workload {
    FILLSEQ("writes keys in order into an empty store"),
    FILLSYNC("writes 1 % of the keys into an empty store, with an fsync each"),
    FILLRANDOM("writes keys in random order into an empty store"),
    READRANDOM("gets existing keys at random"),
    READHOT("gets keys at random from a hot 1 %"),
    READMISSING("gets missing keys that sort between existing ones"),
    READSEQ("reads all entries in order"),
    SEEKRANDOM("seeks to a random key and reads 51 entries"),
    OVERWRITE("overwrites existing keys in random order"),
    READWHILEWRITING("gets at random while another thread overwrites"),
    YCSB_A("half gets, half updates"),
    YCSB_B("95 % gets, 5 % updates"),
    YCSB_C("gets only"),
    YCSB_F("half gets, half read-modify-writes"),
    YCSB_D("95 % gets of recently written keys, 5 % new keys"),
    YCSB_E("95 % scans of 1 to 100 entries, 5 % new keys"),
    DELETERANDOM("deletes all keys, in random order"),
    FILLSYNC1("one thread writes at random, with an fsync per write"),
    FILLSYNC4("four threads, with an fsync per write"),
    FILLSYNC16("sixteen threads, with an fsync per write"),
    RECOVERY("opens a store whose process was killed, and gets a key"),
    READCOLD("a new process opens a full store, and gets keys at random");

    /** The number of key-value pairs that {@link #SEEKRANDOM} reads per seek. */
    public static final int SEEK_ENTRIES = 51;

    private static final int HOT_SHARE = 100;

    private final String description;

    Workload(String description) {
        this.description = description;
    }

    /** Returns the name used on the command line, such as {@code fillseq} or {@code ycsb-a}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String description() {
        return description;
    }

    /** Whether the workload runs on the store filled by {@link #FILLRANDOM}. */
    public boolean needsFilledStore() {
        return compareTo(FILLRANDOM) >= 0 && compareTo(DELETERANDOM) <= 0;
    }

    /** Whether the workload writes or deletes each key once. */
    public boolean visitsEveryKey() {
        return compareTo(FILLRANDOM) <= 0 || this == OVERWRITE || this == DELETERANDOM || isSync();
    }

    /** Whether the workload only reads. */
    public boolean isReadOnly() {
        return (compareTo(READRANDOM) >= 0 && compareTo(SEEKRANDOM) <= 0) || this == YCSB_C;
    }

    /** Whether this is a YCSB workload; these mix reads and writes. */
    public boolean isOfYcsb() {
        return compareTo(YCSB_A) >= 0 && compareTo(YCSB_E) <= 0;
    }

    /** Whether the workload reads by scanning, which does not use Bloom filters. YCSB E consists mostly of scans. */
    public boolean isScan() {
        return this == READSEQ || this == SEEKRANDOM || this == YCSB_E;
    }

    /** Returns the number of distinct keys that the workload draws from in a store of the given size. */
    public long keysOutOf(long entries) {
        return this == READHOT ? Math.max(1, entries / HOT_SHARE) : entries;
    }

    /** Whether the workload measures startup and therefore needs a new process. */
    public boolean needsNewProcess() {
        return this == RECOVERY || this == READCOLD;
    }

    public boolean isSync() {
        return syncThreads() > 0;
    }

    /** Returns the thread count of an fsync workload with a fixed number of threads, otherwise 0. */
    public int syncThreads() {
        return switch (this) {
            case FILLSYNC1 -> 1;
            case FILLSYNC4 -> 4;
            case FILLSYNC16 -> 16;
            default -> 0;
        };
    }

    /**
     * Returns the workloads of {@code kv compare}, which takes the thread count from an option and always measures
     * recovery.
     */
    public static List<Workload> compared() {
        return Arrays.stream(values())
                .filter(workload -> !workload.isSync() && !workload.needsNewProcess())
                .toList();
    }

    /** Returns the workloads of {@code kv bench}: those of db_bench, with fsynced writes on 1, 4 and 16 threads. */
    public static List<Workload> sideBySide() {
        return Arrays.stream(values())
                .filter(workload -> !workload.isOfYcsb() && workload != FILLSYNC)
                .toList();
    }

    static Workload named(String id) {
        return sideBySide().stream()
                .filter(workload -> workload.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no workload '" + id + "'; there are "
                        + sideBySide().stream().map(Workload::id).collect(Collectors.joining(", "))));
    }

    public static List<Workload> named(List<String> ids) {
        return ids.isEmpty()
                ? sideBySide()
                : ids.stream().map(Workload::named).distinct().sorted().toList();
    }
}
