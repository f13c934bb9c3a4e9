package kvstore.bench.sidebyside;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.IdleWait;
import kvstore.bench.process.Measurements;
import kvstore.bench.store.Subject;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;

/**
 * Cold start benchmark, representative of short-lived programs. A new process opens a filled store and reads from it
 * before the JIT and the cache have warmed up.
 */
public final class ColdStart {
    private static final long HALF_A_SECOND = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int FIRST_GETS = 100_000;

    private final ChildJob job;
    private final Plan plan;
    private final Keys keys;
    private final Measurements measured = Measurements.empty();

    ColdStart(ChildJob job) {
        this.job = job;
        this.plan = job.plan();
        this.keys = new Keys(plan.count(), plan.seed());
    }

    /** Entry point of the child process. The job's step is {@code fill} or, in a later process, {@code read}. */
    public static void main(String[] arguments) throws Exception {
        ChildJob job = ChildJob.of(arguments);
        switch (job.step()) {
            case "fill" -> new ColdStart(job).fill();
            case "read" -> new ColdStart(job).read().print();
            default -> throw new IllegalArgumentException("no step: " + job.step());
        }
    }

    void fill() throws Exception {
        try (Subject subject = open()) {
            WorkloadRunner.of(subject, plan.withThreads(1), keys).run(Workload.FILLRANDOM);
            IdleWait.after(plan.payloadBytes()).await(job.directory());
        }
        IdleWait.ofDisk();
    }

    Measurements read() throws IOException {
        long started = System.nanoTime();
        try (Subject subject = open()) {
            long opened = System.nanoTime();
            byte[] key = new byte[Keys.BYTES];
            long inHalfASecond = 0;
            long passed = 0;
            for (long gets = 1; gets <= FIRST_GETS || passed <= HALF_A_SECOND; gets++) {
                keys.shuffled(Math.floorMod(Keys.mix(gets), plan.count()), key);
                if (subject.get(key) == null) {
                    throw new IllegalStateException("a key is lost");
                }
                passed = System.nanoTime() - opened;
                if (passed <= HALF_A_SECOND) {
                    inHalfASecond = gets;
                }
                if (gets == FIRST_GETS) {
                    measured.add(Metric.COLD_FIRST.name(), passed / 1e6);
                }
            }
            measured.add(Metric.COLD_OPEN.name(), (opened - started) / 1e6);
            measured.add(Metric.COLD_GETS.name(), (double) inHalfASecond);
        }
        return measured;
    }

    private Subject open() throws IOException {
        return job.provider().open(job.directory(), plan.settings(false));
    }
}
