package kvstore.bench.growth;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.base.FileTree;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.IdleWait;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.MemoryWatch;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.CheckedScan;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;
import kvstore.bench.workload.WorkloadRunner.Limit;
import kvstore.io.Closing;

/** The child process for one store at one step. It warms up, fills the store, reads it and prints the results. */
final class GrowthWorker {
    private static final long WARM_UP_ENTRIES = 100_000;
    private static final int MAX_FILLS = 20;
    private static final long SCAN_ENTRIES = 4_000_000;
    private static final List<Workload> READS =
            List.of(Workload.READRANDOM, Workload.READHOT, Workload.READMISSING, Workload.SEEKRANDOM, Workload.READSEQ);

    private final SubjectProvider provider;
    private final Plan plan;
    private final Path directory;
    private final Keys keys;
    private final Measurements measured = Measurements.empty();

    private GrowthWorker(SubjectProvider provider, Plan plan, Path directory) {
        this.provider = provider;
        this.plan = plan;
        this.directory = directory;
        this.keys = new Keys(plan.count(), plan.seed());
    }

    /** Entry point of the child process. */
    public static void main(String[] arguments) throws Exception {
        ChildJob job = ChildJob.of(arguments);
        run(job.provider(), job.plan(), job.directory()).print();
    }

    static Measurements run(SubjectProvider provider, Plan plan, Path directory) throws Exception {
        try (MemoryWatch memory = new MemoryWatch()) {
            Path warmUp = Files.createDirectories(directory.resolve("warm-up"));
            Plan small = plan.warmUp(WARM_UP_ENTRIES);
            new GrowthWorker(provider, small, warmUp).runAll(small.count());
            FileTree.delete(warmUp);
            GrowthWorker worker =
                    new GrowthWorker(provider, plan, Files.createDirectories(directory.resolve("measured")));
            worker.runAll(Long.MAX_VALUE);
            memory.addTo(worker.measured);
            return worker.measured;
        }
    }

    /** @param maxReads a limit on the number of reads, which are otherwise limited only by time */
    private void runAll(long maxReads) throws Exception {
        try (Subject subject = filled()) {
            readBeyondCache(subject, maxReads);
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
                WorkloadRunner.Outcome outcome = runner(subject).run(Workload.FILLRANDOM);
                operations += outcome.operations();
                seconds += outcome.seconds();
                if (fill + 1 < MAX_FILLS && seconds < plan.mostSeconds()) {
                    subject.close();
                    FileTree.delete(own);
                    continue;
                }
                measured.add("fillrandom", outcome);
                measured.add("fillrandom", operations / seconds);
                Long tables = subject.stats().get("num_sstables");
                if (tables != null) {
                    measured.add("tables", (double) tables);
                }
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
            measured.add(workload.id(), runner(subject).run(workload, Limit.of(most, plan.mostSeconds())));
            Map<String, Long> after = subject.stats();
            long hits = grown("cache_hits", before, after);
            long blocks = hits + grown("cache_misses", before, after);
            if (after.containsKey("cache_hits")) {
                measured.add(workload.id() + ".hits", blocks == 0 ? 1.0 : (double) hits / blocks);
            }
        }
        measured.add("checked", (double) CheckedScan.of(subject, plan, keys));
    }

    private WorkloadRunner runner(Subject subject) {
        return WorkloadRunner.of(subject, plan, keys);
    }

    private static long grown(String stat, Map<String, Long> before, Map<String, Long> after) {
        return after.getOrDefault(stat, 0L) - before.getOrDefault(stat, 0L);
    }
}
