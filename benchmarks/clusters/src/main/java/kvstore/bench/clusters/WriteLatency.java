package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.Threads;

/** Measures the latency of synchronous puts on a running cluster. */
final class WriteLatency {
    private static final int KEYS = 100_000;
    private static final byte[] VALUE = new byte[100];
    private static final Duration BEFORE_KILL = Duration.ofSeconds(1);
    private static final Duration FAILOVER_RUN = Duration.ofSeconds(6);

    private WriteLatency() {}

    /** @param maxPause each writer pauses for a random time up to this long between its puts */
    static double medianMillis(Cluster cluster, int writers, Duration maxPause, Duration time) throws IOException {
        Callable<List<Double>> writer = () -> putMillis(cluster, maxPause, time);
        List<List<Double>> all = Threads.together(Collections.nCopies(writers, writer));
        return Sample.median(all.stream().flatMap(List::stream).toList(), Double::doubleValue);
    }

    /** Kills the leader while one thread writes continuously, and returns the duration of the longest put. */
    static double failoverMillis(Cluster cluster) throws IOException {
        Callable<Double> writer = () -> Collections.max(putMillis(cluster, Duration.ZERO, FAILOVER_RUN));
        Callable<Double> killer = () -> {
            Thread.sleep(BEFORE_KILL);
            cluster.killLeader();
            return 0.0;
        };
        return Threads.together(List.of(writer, killer)).getFirst();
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
}
