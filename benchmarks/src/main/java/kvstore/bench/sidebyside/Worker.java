package kvstore.bench.sidebyside;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kvstore.base.FileTree;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.IdleWait;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.MemoryWatch;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.CorrectnessCheck;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Values;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;
import kvstore.bench.workload.WorkloadRunner.Limit;
import kvstore.bench.workload.WorkloadRunner.Outcome;

/** The child process for one store in one round. It runs the workloads and prints the results. */
public final class Worker {
    /** The maximum number of keys in the warm-up. */
    private static final long WARM_UP_ENTRIES = 100_000;

    /** Warm-up reads per key in each workload, subject to a limit of one second. */
    private static final long WARM_UP_READS = 10;

    private static final Duration REST_TIMEOUT = Duration.ofMinutes(10);

    private final SubjectProvider provider;
    private final Plan plan;
    private final Path directory;
    private final Keys keys;
    private final Measurements measured = Measurements.empty();

    private Worker(SubjectProvider provider, Plan plan, Path directory) {
        this.provider = provider;
        this.plan = plan;
        this.directory = directory;
        this.keys = new Keys(plan.count(), plan.seed());
    }

    /** Entry point of the child process. The job's step is {@code run}, {@code crash} or {@code recover}. */
    public static void main(String[] arguments) throws Exception {
        ChildJob job = ChildJob.of(arguments);
        switch (job.step()) {
            case "run" -> run(job.provider(), job.plan(), job.directory()).print();
            case "crash" -> new Worker(job.provider(), job.plan(), job.directory()).fillAndWaitForDeath();
            case "recover" ->
                new Worker(job.provider(), job.plan(), job.directory())
                        .recover()
                        .print();
            default -> throw new IllegalArgumentException("no step: " + job.step());
        }
    }

    /** Checks the store, warms it up, and measures it. */
    public static Measurements run(SubjectProvider provider, Plan plan, Path directory) throws Exception {
        try (MemoryWatch memory = new MemoryWatch()) {
            CorrectnessCheck.check(provider, fresh(directory, "correctness"), plan);
            Plan small = plan.warmUp(WARM_UP_ENTRIES);
            new Worker(provider, small, fresh(directory, "warm-up")).runAll(WARM_UP_READS * small.count());
            FileTree.delete(directory); // so that its writeback does not overlap the measurement
            Worker worker = new Worker(provider, plan, fresh(directory, "measured"));
            worker.runAll(Long.MAX_VALUE);
            memory.addTo(worker.measured);
            return worker.measured;
        }
    }

    /** @param maxReads the maximum number of operations of a read workload; the time limit may end it sooner */
    private void runAll(long maxReads) throws Exception {
        if (plan.workloads().contains(Workload.FILLSEQ)) {
            try (Subject subject = provider.open(fresh(directory, "fillseq"), plan.settings(false))) {
                measured.add("fillseq", runner(subject, Workload.FILLSEQ).run(Workload.FILLSEQ));
            }
        }
        if (plan.workloads().stream().anyMatch(Workload::needsFilledStore)) {
            runOnFilledStore(maxReads);
        }
        for (Workload workload : plan.workloads()) {
            if (workload.isSync()) {
                IdleWait.ofDisk();
                try (Subject subject = provider.open(fresh(directory, workload.id()), plan.settings(true))) {
                    measured.add(
                            workload.id(),
                            runner(subject, workload).run(workload, Limit.of(plan.count(), plan.mostSeconds())));
                }
            }
        }
    }

    private void runOnFilledStore(long maxReads) throws Exception {
        Path store = fresh(directory, "fillrandom");
        try (Subject subject = provider.open(store, plan.settings(false))) {
            Outcome filled = runner(subject, Workload.FILLRANDOM).run(Workload.FILLRANDOM);
            Limit reads = Limit.of(maxReads, plan.mostSeconds());
            rest(subject, store);
            for (Workload workload : plan.workloads()) {
                switch (workload) {
                    case FILLRANDOM -> {
                        measured.add("fillrandom", filled);
                        measured.add("diskBytes", (double) subject.bytesOnDisk(store));
                    }
                    case READRANDOM, READHOT, READMISSING, READSEQ, SEEKRANDOM ->
                        measured.add(workload.id(), runner(subject, workload).run(workload, reads));
                    case OVERWRITE -> {
                        measured.add("overwrite", runner(subject, workload).run(workload));
                        rest(subject, store);
                        measured.add(Metric.OVERWRITTEN.name(), (double) subject.bytesOnDisk(store));
                    }
                    case READWHILEWRITING -> {
                        List<Outcome> parts = runner(subject, workload).runParts(workload, reads);
                        measured.add("readwhilewriting.writer", parts.getLast());
                        measured.add("readwhilewriting.reader", parts.getFirst());
                        rest(subject, store);
                    }
                    case DELETERANDOM ->
                        measured.add("deleterandom", runner(subject, workload).run(workload));
                    default -> {
                        // The other workloads each run on a separate store.
                    }
                }
            }
        }
    }

    /** Waits until the store's files stop changing, and the store reports no pending flush or compaction. */
    private void rest(Subject subject, Path store) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(REST_TIMEOUT);
        do {
            if (Instant.now().isAfter(deadline)) {
                throw new IOException(
                        "background work is still pending after " + REST_TIMEOUT.toMinutes() + " minutes");
            }
            IdleWait.after(plan.payloadBytes()).await(store);
        } while (subject.stats().getOrDefault("background_work", 0L) != 0);
    }

    private WorkloadRunner runner(Subject subject, Workload workload) {
        int threads = switch (workload) {
            case FILLSEQ, FILLRANDOM, OVERWRITE, READRANDOM, READHOT -> plan.threads();
            default -> Math.max(1, workload.syncThreads());
        };
        return WorkloadRunner.of(subject, plan.withThreads(threads), keys);
    }

    /** Fills three quarters of a memtable, notifies the parent, and waits to be killed. */
    private void fillAndWaitForDeath() throws Exception {
        Subject subject = provider.open(directory, plan.settings(false));
        byte[] key = new byte[Keys.BYTES];
        Values values = plan.values();
        for (long i = 0; i < plan.count(); i++) {
            keys.shuffled(i, key);
            subject.put(key, values.get(i));
        }
        System.out.println("filled");
        System.out.flush();
        ChildJvm.haltWithParent();
    }

    private Measurements recover() throws Exception {
        byte[] key = new byte[Keys.BYTES];
        keys.shuffled(0, key);
        provider.loadLibraries();
        long started = System.nanoTime();
        try (Subject subject = provider.open(directory, plan.settings(false))) {
            subject.get(key);
            measured.add("recovery", (System.nanoTime() - started) / 1e6);
            long found = 0;
            for (long i = 0; i < plan.count(); i++) {
                keys.shuffled(i, key);
                found += subject.get(key) != null ? 1 : 0;
            }
            measured.add("recovery.kept", (double) found / plan.count());
        }
        return measured;
    }

    private static Path fresh(Path directory, String name) throws IOException {
        return Files.createDirectories(directory.resolve(name));
    }
}
