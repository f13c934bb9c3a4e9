package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.bench.report.Sample;

/** Measures the latency of synchronous puts on a running cluster. */
final class WriteLatency {
    private static final int KEYS = 100_000;
    private static final byte[] VALUE = new byte[100];
    private static final Duration BEFORE_KILL = Duration.ofSeconds(1);
    private static final Duration FAILOVER_RUN = Duration.ofSeconds(6);

    private WriteLatency() {}

    /** @param maxPause each writer pauses for a random time up to this long between its puts */
    static double medianMillis(Cluster cluster, int writers, Duration maxPause, Duration time)
            throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(writers);
        try {
            List<Double> all = new ArrayList<>();
            Callable<List<Double>> writer = () -> putMillis(cluster, maxPause, time);
            for (Future<List<Double>> done : threads.invokeAll(Collections.nCopies(writers, writer))) {
                all.addAll(resultOf(done));
            }
            return Sample.median(all, Double::doubleValue);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Kills the leader while one thread writes continuously, and returns the duration of the longest put. */
    static double failoverMillis(Cluster cluster) throws IOException, InterruptedException {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            Future<List<Double>> writer = thread.submit(() -> putMillis(cluster, Duration.ZERO, FAILOVER_RUN));
            TimeUnit.NANOSECONDS.sleep(BEFORE_KILL.toNanos());
            cluster.killLeader();
            return Collections.max(resultOf(writer));
        } finally {
            thread.shutdownNow();
        }
    }

    private static List<Double> putMillis(Cluster cluster, Duration maxPause, Duration time) throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        List<Double> millis = new ArrayList<>();
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            LockSupport.parkNanos(random.nextLong(maxPause.toNanos() + 1));
            byte[] key =
                    String.format(Locale.ROOT, "%016d", random.nextInt(KEYS)).getBytes(StandardCharsets.US_ASCII);
            long start = System.nanoTime();
            cluster.putPatiently(key, VALUE);
            millis.add((System.nanoTime() - start) / 1e6);
        }
        return millis;
    }

    private static List<Double> resultOf(Future<List<Double>> writer) throws IOException, InterruptedException {
        try {
            return writer.get();
        } catch (ExecutionException e) {
            throw new IOException("a put failed", e.getCause());
        }
    }
}
