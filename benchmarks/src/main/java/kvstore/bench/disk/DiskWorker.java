package kvstore.bench.disk;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.IdleWait;
import kvstore.bench.process.Measurements;
import kvstore.bench.report.Sample;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider.Settings;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.MixedLoops;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.TailLatency;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;

/** The child process that measures one store. Each result is named after its row in the report. */
public final class DiskWorker {
    static final String PUTS = "random puts/s";
    static final String SLOWEST_PUT = "slowest of these puts, ms";
    static final String PUT_PERCENTILE = "p99.99 of these puts, ms";
    static final String SLOW_PUTS = "puts over " + TailLatency.SLOW_MILLIS + " ms";

    /** For the rows that depend on when a compaction happens to start. */
    static final int ROUNDS = 3;

    private static final int MANY_THREADS = 16;
    private static final int LARGE_VALUE_BYTES = 32 << 10;

    /** Holds the indexes and filters of fewer than three million keys. */
    static final long SMALL_CACHE_BYTES = 8 << 20;

    private static final int MAX_WARM_UP_PASSES = 10;

    private static final String READ = "read_bytes: ";
    private static final String WRITTEN = "write_bytes: ";

    /** The written bytes that never reached the disk, because their file was deleted first. */
    private static final String CANCELLED = "cancelled_write_bytes: ";

    /** Compactions of gigabytes must finish before reads are measured. */
    private static final IdleWait IDLE = new IdleWait(3_000, 180_000);

    private final ChildJob job;
    private final Plan plan;
    private final Keys keys;
    private final Measurements measured = Measurements.empty();

    private DiskWorker(ChildJob job) {
        this.job = job;
        this.plan = job.plan();
        this.keys = new Keys(plan.count(), plan.seed());
    }

    public static void main(String[] arguments) throws Exception {
        DiskWorker worker = new DiskWorker(ChildJob.of(arguments));
        IdleWait.ofDisk();
        switch (Part.valueOf(worker.job.step())) {
            case MIXED -> worker.withStore(worker.plan.settings(false), worker::smallValues);
            case PACED -> worker.withStore(worker.plan.settings(false), worker::paced);
            case QUEUE -> worker.withStore(worker.plan.settings(false), worker::queue);
            case LARGE -> worker.withStore(worker.plan.settings(false), worker::largeValues);
            case INDEXES -> worker.withSmallCache();
            case SORTED -> {
                worker.withStore(worker.plan.settings(false), worker::sorted);
                worker.withStore(new Settings(false, 1 << 20, 1 << 20, worker.plan.compression()), worker::heap);
            }
        }
        worker.measured.print();
    }

    /** The parts of the benchmark. Each has its own store and process. */
    enum Part {
        /** Random puts, followed by gets, scans and YCSB. */
        MIXED,
        /** Random puts at the plan's rate limit, if it has one. */
        PACED,
        QUEUE,
        /** Random puts of large values. */
        LARGE,
        /** Gets after a fill in key order, with a cache that is too small for the indexes and filters. */
        INDEXES,
        /** Gets after a fill in key order, which needs no compaction and so suits very large stores. */
        SORTED
    }

    /** Workloads that share a store. */
    @FunctionalInterface
    private interface Phase {
        void run(Subject store) throws Exception;
    }

    private void withStore(Settings settings, Phase phase) throws Exception {
        try (Subject store = job.provider().open(Files.createDirectories(directory()), settings)) {
            phase.run(store);
        }
    }

    /** Reopens the store, because RocksDB keeps the indexes of flushed tables pinned when they leave level 0. */
    private void withSmallCache() throws Exception {
        Settings settings = new Settings(false, plan.memtableBytes(), SMALL_CACHE_BYTES, plan.compression());
        try (Subject store = job.provider().openWithIndexesInCache(Files.createDirectories(directory()), settings)) {
            fillInOrder(store);
        }
        try (Subject store = job.provider().openWithIndexesInCache(directory(), settings)) {
            gets(store, "indexes beyond the cache: ");
        }
    }

    private Path directory() {
        return job.directory().resolve("store");
    }

    private void smallValues(Subject store) throws Exception {
        add(new MixedLoops(store, plan, keys).fill());
        IDLE.await(directory());
        IdleWait.ofDisk();
        gets(store, "");
        scans(store);
        WorkloadRunner mixed = WorkloadRunner.of(store, plan.withThreads(1), keys);
        List<Measurements> rounds = new ArrayList<>();
        while (rounds.size() < ROUNDS) {
            rounds.add(ycsb(mixed));
        }
        measured.addMissing(medians(rounds));
    }

    /** Returns the median of each metric. All rounds must have the same metrics. */
    static Measurements medians(List<Measurements> rounds) {
        Measurements medians = Measurements.empty();
        for (String name : rounds.get(0).metrics().keySet()) {
            medians.add(name, Sample.median(rounds, round -> round.metrics().getOrDefault(name, Double.NaN)));
        }
        return medians;
    }

    private static Measurements ycsb(WorkloadRunner mixed) throws Exception {
        Measurements round = Measurements.empty();
        for (Workload workload : Workload.values()) {
            if (workload.isOfYcsb()) {
                round.add(workload.id() + ", operations/s", mixed.run(workload).perSecond());
            }
        }
        return round;
    }

    private void sorted(Subject store) throws Exception {
        fillInOrder(store);
        gets(store, "");
    }

    private void fillInOrder(Subject store) throws Exception {
        WorkloadRunner.of(store, plan.withThreads(1), keys).run(Workload.FILLSEQ);
        IDLE.await(directory());
        IdleWait.ofDisk();
    }

    /** With a tiny memtable and cache, the heap shows what the open tables pin. */
    private void heap(Subject store) throws Exception {
        read(store, Workload.READRANDOM, MANY_THREADS, 1);
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        measured.add(
                "Java heap, MB per million keys",
                (double) memory.getHeapMemoryUsage().getUsed() / plan.count());
    }

    private void paced(Subject store) throws Exception {
        add(new MixedLoops(store, plan, keys).fill());
    }

    private void add(TailLatency puts) {
        measured.add(PUTS, puts.perSecond());
        measured.add(PUT_PERCENTILE, puts.millisAt(99.99));
        measured.add(SLOW_PUTS, (double) puts.slowOperations());
        measured.add(SLOWEST_PUT, puts.millisAt(100));
    }

    private void gets(Subject store, String prefix) throws Exception {
        read(store, Workload.READRANDOM, MANY_THREADS, 1); // warms up the JIT compiler and the caches
        long before = ioBytes(READ);
        WorkloadRunner.Outcome gets = read(store, Workload.READRANDOM, 1, 100);
        measured.add(prefix + "gets/s", gets.perSecond());
        measured.add(prefix + "KB read from disk per get", (ioBytes(READ) - before) / 1e3 / gets.operations());
        measured.add(
                prefix + "gets/s, 16 threads",
                read(store, Workload.READRANDOM, MANY_THREADS, 200).perSecond());
    }

    private void scans(Subject store) throws Exception {
        measured.add(
                "scans of 51 keys/s", read(store, Workload.SEEKRANDOM, 1, 300).perSecond());
        cacheHotKeys(store);
        measured.add("full scan, keys/s", read(store, Workload.READSEQ, 1, 500).perSecond());
        long before = ioBytes(READ);
        readHot(store, 1, 400);
        measured.add("MB of hot keys reread after that scan", (ioBytes(READ) - before) / 1e6);
    }

    /** A pass has a time limit, and a cache may admit only some misses, so a slow machine needs several passes. */
    private void cacheHotKeys(Subject store) throws Exception {
        for (int pass = 0; pass < MAX_WARM_UP_PASSES; pass++) {
            long before = ioBytes(READ);
            readHot(store, MANY_THREADS, 400);
            if (ioBytes(READ) == before) {
                return;
            }
        }
    }

    /** Gets from a thousandth of the keys. The usual hundredth lies in more blocks than fit in memory. */
    private WorkloadRunner.Outcome readHot(Subject store, int threads, long seed) throws Exception {
        Plan tenth = planOf(plan.count() / 10, plan.valueBytes(), threads, seed);
        return WorkloadRunner.of(store, tenth, keys).run(Workload.READHOT);
    }

    /** @param seed differs between calls, so that a workload does not find its keys cached by the previous one */
    private WorkloadRunner.Outcome read(Subject store, Workload workload, int threads, long seed) throws Exception {
        Plan own = planOf(plan.count(), plan.valueBytes(), threads, seed);
        return WorkloadRunner.of(store, own, new Keys(plan.count(), seed)).run(workload);
    }

    private void queue(Subject store) throws Exception {
        MixedLoops mixed = new MixedLoops(store, plan, keys);
        measured.add("queue, cycles/s at first", mixed.queue());
        measured.add("queue, cycles/s later", mixed.queue());
    }

    private void largeValues(Subject store) throws Exception {
        Plan large = planOf(Math.max(1, plan.payloadBytes() / LARGE_VALUE_BYTES), LARGE_VALUE_BYTES, 1, plan.seed());
        long before = ioBytes(WRITTEN) - ioBytes(CANCELLED);
        long started = System.nanoTime();
        TailLatency puts = new MixedLoops(store, large, new Keys(large.count(), large.seed())).fill();
        measured.add("puts/s of 32 KiB values", puts.perSecond());
        IDLE.await(directory());
        double seconds = (System.nanoTime() - started) / 1e9 - IDLE.stillMillis() / 1e3;
        measured.add("these puts/s, until compaction has finished", large.count() / seconds);
        double written = ioBytes(WRITTEN) - ioBytes(CANCELLED) - before;
        measured.add("bytes written to disk per byte of these values", written / large.payloadBytes());
    }

    private Plan planOf(long count, int valueBytes, int threads, long seed) {
        return new Plan(
                        List.of(),
                        count,
                        valueBytes,
                        threads,
                        plan.memtableBytes(),
                        plan.cacheBytes(),
                        plan.mostSeconds(),
                        seed)
                .with(plan.compression(), plan.compressiblePercent(), 0);
    }

    /** Returns a count of this process's traffic with storage, as opposed to the page cache. */
    private static long ioBytes(String field) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/io")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.substring(field.length())))
                .sum();
    }
}
