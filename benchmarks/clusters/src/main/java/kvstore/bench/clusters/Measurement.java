package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kvstore.bench.workload.ClosedLoop;
import kvstore.bench.workload.Threads;

/** Runs one round of the benchmark on one cluster and collects the metrics in measurement order. */
final class Measurement {
    static final long SHORT_WARM_UP_SECONDS = 15;

    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 100;
    private static final int SCANNED = 100;
    private static final int SCANS_IN_FLIGHT = 16;
    private static final int[] IN_FLIGHT_PUTS = {1, 16, 64, 256};
    private static final int[] IN_FLIGHT_GETS = {1, 64};
    private static final long MAX_WARM_UP_SECONDS = 90;

    private final Cluster cluster;
    private final long secondsEach;
    private final Random random = new Random(1);
    private final byte[] value = new byte[VALUE_BYTES];
    private final Map<String, Double> metrics = new LinkedHashMap<>();

    private Measurement(Cluster cluster, long secondsEach) {
        this.cluster = cluster;
        this.secondsEach = secondsEach;
        random.nextBytes(value);
    }

    /** @param secondsEach the measurement time per metric */
    static Map<String, Double> of(Cluster cluster, long secondsEach) throws IOException, InterruptedException {
        Measurement measurement = new Measurement(cluster, secondsEach);
        measurement.run();
        return measurement.metrics;
    }

    /** Measures only the rate of puts, on a cluster that is running. */
    static double putsPerSecond(Cluster cluster, int inFlight, long seconds) throws InterruptedException {
        Measurement measurement = new Measurement(cluster, seconds);
        return measurement.perSecond(inFlight, key -> cluster.put(key, measurement.value));
    }

    static double getsPerSecond(Cluster cluster, int inFlight, long seconds) throws InterruptedException {
        return new Measurement(cluster, seconds).perSecond(inFlight, cluster::get);
    }

    private void run() throws IOException, InterruptedException {
        long started = System.nanoTime();
        cluster.start();
        cluster.putPatiently(key(), value);
        metrics.put("cold: start to first put, s", (System.nanoTime() - started) / 1e9);
        metrics.put("cold: puts/s in seconds 0 to 2, 64 in flight", perSecond(64, 2, key -> cluster.put(key, value)));
        metrics.put("cold: puts/s in seconds 2 to 6, 64 in flight", perSecond(64, 4, key -> cluster.put(key, value)));
        metrics.put("cold: puts/s in seconds 6 to 8, 1 in flight", perSecond(1, 2, key -> cluster.put(key, value)));

        warmUp();
        for (int inFlight : IN_FLIGHT_PUTS) {
            metrics.put(
                    "warm: puts/s, " + inFlight + " in flight", perSecond(inFlight, key -> cluster.put(key, value)));
        }
        byte[] hotKey = key();
        metrics.put("warm: puts/s of one key, 256 in flight", perSecond(256, key -> cluster.put(hotKey, value)));
        for (int inFlight : IN_FLIGHT_GETS) {
            metrics.put("warm: linearizable gets/s, " + inFlight + " in flight", perSecond(inFlight, cluster::get));
        }
        metrics.put("warm: scans/s, 100 keys each, " + SCANS_IN_FLIGHT + " in flight", scansPerSecond());
        metrics.put("memory of three nodes, MiB", memoryMebibytes(cluster.processes()));
    }

    /** Warms up the JIT for long enough that the results are stable. */
    private void warmUp() throws IOException, InterruptedException {
        long seconds = cluster.warmsUpSlowly() ? warmUpSeconds(secondsEach) : SHORT_WARM_UP_SECONDS;
        long started = System.nanoTime();
        perSecond(256, key -> cluster.put(key, value));
        while (System.nanoTime() - started < TimeUnit.SECONDS.toNanos(seconds)) {
            perSecond(1, key -> cluster.put(key, value));
            perSecond(64, key -> cluster.put(key, value));
            perSecond(64, cluster::get);
            scansPerSecond();
        }
    }

    static long warmUpSeconds(long secondsEach) {
        return Math.min(MAX_WARM_UP_SECONDS, 30 * secondsEach);
    }

    private byte[] key() {
        return String.format(Locale.ROOT, "%016d", random.nextInt(KEYS)).getBytes(StandardCharsets.US_ASCII);
    }

    private double perSecond(int inFlight, Function<byte[], CompletableFuture<?>> request) throws InterruptedException {
        return perSecond(inFlight, secondsEach, request);
    }

    private double perSecond(int inFlight, long seconds, Function<byte[], CompletableFuture<?>> request)
            throws InterruptedException {
        return ClosedLoop.rate(inFlight, Duration.ofSeconds(seconds), () -> request.apply(key()));
    }

    private double scansPerSecond() throws IOException {
        long started = System.nanoTime();
        Callable<Long> scanning = () -> scanUntil(started + TimeUnit.SECONDS.toNanos(secondsEach));
        long scans = Threads.together(Collections.nCopies(SCANS_IN_FLIGHT, scanning)).stream()
                .mapToLong(Long::longValue)
                .sum();
        return scans / ((System.nanoTime() - started) / 1e9);
    }

    private long scanUntil(long nanoTime) throws IOException {
        long scans = 0;
        for (; System.nanoTime() - nanoTime < 0; scans++) {
            cluster.scan(key(), SCANNED);
        }
        return scans;
    }

    /** Returns the total resident memory of the processes. */
    static double memoryMebibytes(List<ProcessHandle> processes) throws IOException {
        long kilobytes = 0;
        for (ProcessHandle process : processes) {
            kilobytes += Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        }
        return kilobytes / 1024.0;
    }
}
