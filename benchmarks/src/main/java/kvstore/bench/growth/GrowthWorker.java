package kvstore.bench.growth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.MemoryWatch;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.CheckedScan;
import kvstore.bench.workload.IdleWait;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.OperationTimer;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadLoops;
import kvstore.io.Closing;
import kvstore.io.FileTree;

/** The child process for one store at one step. It warms up, fills the store, reads it and prints the results. */
final class GrowthWorker {
    private static final long WARM_UP_ENTRIES = 100_000;
    private static final long WARM_UP_BYTES = 32 << 20;
    private static final int MAX_FILLS = 20;
    private static final long MAX_SETTLE_MILLIS = 1_000;
    private static final long SCAN_ENTRIES = 4_000_000;
    private static final List<Workload> READS =
            List.of(Workload.READRANDOM, Workload.READHOT, Workload.READMISSING, Workload.SEEKRANDOM, Workload.READSEQ);

    private final SubjectProvider provider;
    private final Sweep sweep;
    private final Plan plan;
    private final Path directory;
    private final Keys keys;
    private final WorkloadLoops traffic;
    private final Measurements measured = Measurements.empty();

    private GrowthWorker(SubjectProvider provider, Sweep sweep, Plan plan, Path directory) {
        this.provider = provider;
        this.sweep = sweep;
        this.plan = plan;
        this.directory = directory;
        this.keys = new Keys(plan.count(), plan.seed());
        this.traffic = new WorkloadLoops(plan, keys);
    }

    /** Entry point of the child process. The job's step names the sweep. */
    public static void main(String[] arguments) throws Exception {
        ChildJob job = ChildJob.of(arguments);
        run(job.provider(), Sweep.named(job.step()), job.plan(), job.directory())
                .print();
    }

    static Measurements run(SubjectProvider provider, Sweep sweep, Plan plan, Path directory) throws Exception {
        try (MemoryWatch memory = new MemoryWatch()) {
            Path warmUp = Files.createDirectories(directory.resolve("warm-up"));
            Plan small = warmUp(plan);
            new GrowthWorker(provider, sweep, small, warmUp).runAll(small.count());
            FileTree.delete(warmUp);
            GrowthWorker worker =
                    new GrowthWorker(provider, sweep, plan, Files.createDirectories(directory.resolve("measured")));
            worker.runAll(Long.MAX_VALUE);
            memory.addTo(worker.measured, "");
            return worker.measured;
        }
    }

    /** Returns a warm-up plan that is bounded in bytes, so that it stays short with large values. */
    private static Plan warmUp(Plan plan) {
        long fitting = Math.max(1, WARM_UP_BYTES / (Keys.BYTES + plan.valueBytes()));
        return plan.warmUp(Math.min(WARM_UP_ENTRIES, fitting));
    }

    /** @param maxReads a limit on the number of reads, which are otherwise limited only by time */
    private void runAll(long maxReads) throws Exception {
        try (Subject subject = filled()) {
            if (sweep == Sweep.SIZES) {
                readBeyondCache(subject, maxReads);
                return;
            }
            Thread.sleep(Math.min(MAX_SETTLE_MILLIS, plan.count() / 1000)); // lets flushes finish
            measured.add("readrandom", traffic.read(Workload.READRANDOM, subject, Long.MAX_VALUE));
        }
        if (sweep.metrics().contains("fillsync")) {
            Path own = Files.createDirectories(directory.resolve("sync"));
            try (Subject subject = provider.open(own, plan.settings(true))) {
                measured.add("fillsync", traffic.fill(subject, plan.threads(), keys::shuffled, plan.mostSeconds()));
            }
        }
    }

    /**
     * Fills new stores repeatedly until the time is up, because a single small fill is too short to measure. Throughput
     * covers all fills; the other metrics are from the last.
     *
     * @return the last store, still open
     */
    private Subject filled() throws Exception {
        double operations = 0;
        double seconds = 0;
        for (int fill = 0; ; fill++) {
            Path own = Files.createDirectories(directory.resolve("fill-" + fill));
            Subject subject = provider.open(own, plan.settings(false));
            try {
                OperationTimer.Outcome outcome =
                        traffic.fill(subject, plan.threads(), keys::shuffled, WorkloadLoops.NO_LIMIT);
                operations += outcome.operations();
                seconds += outcome.seconds();
                if (fill + 1 < MAX_FILLS && seconds < plan.mostSeconds()) {
                    subject.close();
                    FileTree.delete(own);
                    continue;
                }
                measured.add("fillrandom", outcome);
                measured.add("fillrandom", operations / seconds);
                addSpace(subject, own);
                return subject;
            } catch (Throwable e) {
                Closing.after(e, subject);
                throw e;
            }
        }
    }

    /** Runs the read workloads on a store that may exceed its cache, then checks every key-value pair with a scan. */
    private void readBeyondCache(Subject subject, long maxReads) throws Exception {
        IdleWait.after(plan.payloadBytes()).await(directory);
        measured.add("diskBytes", (double) subject.bytesOnDisk(directory));
        for (Workload workload : READS) {
            long most = workload == Workload.READSEQ ? Math.min(maxReads, SCAN_ENTRIES) : maxReads;
            Map<String, Long> before = subject.stats();
            measured.add(workload.id(), traffic.read(workload, subject, most));
            Map<String, Long> after = subject.stats();
            long hits = grown("cache_hits", before, after);
            long blocks = hits + grown("cache_misses", before, after);
            if (after.containsKey("cache_hits")) {
                measured.add(workload.id() + ".hits", blocks == 0 ? 1.0 : (double) hits / blocks);
            }
        }
        measured.add("checked", (double) CheckedScan.of(subject, plan, keys));
    }

    private static long grown(String stat, Map<String, Long> before, Map<String, Long> after) {
        return after.getOrDefault(stat, 0L) - before.getOrDefault(stat, 0L);
    }

    private void addSpace(Subject subject, Path own) throws IOException {
        measured.add("diskBytes", (double) subject.bytesOnDisk(own));
        Long tables = subject.stats().get("num_sstables");
        if (tables != null) {
            measured.add("tables", (double) tables);
        }
    }
}
