package kvstore.bench.clusters;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kvstore.bench.process.CpuMeter;
import kvstore.bench.report.RatioTable;
import kvstore.bench.workload.ClosedLoop;
import kvstore.bench.workload.Keys;

/** Runs random puts and gets on our cluster, and records their cost for the nodes in one column of a table. */
final class MeteredLoad {
    private static final int KEYS = 20_000;
    private static final int VALUE_BYTES = 100;
    private static final int FILL_IN_FLIGHT = 256;

    /** The log entries that a warm-up must commit for each second of its nominal duration. */
    private static final int WARM_UP_ENTRIES_PER_SECOND = 150;

    /** Keeps the last commit notifications out of the idle measurement. */
    private static final long SETTLE_MILLIS = 1_000;

    private final OurCluster cluster;
    private final int inFlight;
    private final RatioTable table;
    private final String column;
    private final Random random = new Random(1);
    private final byte[] value = new byte[VALUE_BYTES];

    MeteredLoad(OurCluster cluster, int inFlight, RatioTable table, String column) {
        this.cluster = cluster;
        this.inFlight = inFlight;
        this.table = table;
        this.column = column;
        random.nextBytes(value);
    }

    /**
     * Puts every key once, and then alternates puts and gets for at least the remaining time. Most of a node's code runs
     * once per log entry, so its compilation depends on the number of entries. Half of the time therefore has only one
     * request in flight, and a slow machine gets more time.
     */
    void warmUp(Duration time) throws IOException, InterruptedException {
        long started = System.nanoTime();
        long minEntries = cluster.committedEntries() + WARM_UP_ENTRIES_PER_SECOND * time.toSeconds();
        var _ = ClosedLoop.run(
                FILL_IN_FLIGHT, number -> number < KEYS, number -> cluster.put(Keys.inOrder(number), value));
        while (System.nanoTime() - started < time.toNanos() || cluster.committedEntries() < minEntries) {
            // Status requests are part of the warm-up, because the first ones would deoptimize the compiled code.
            System.err.printf(
                    Locale.ROOT,
                    "%s, warm-up: %.0f single puts/s, %.0f single gets/s, %.0f puts/s, %.0f gets/s, %d log entries%n",
                    column,
                    ClosedLoop.rate(1, Duration.ofSeconds(2), this::put),
                    ClosedLoop.rate(1, Duration.ofSeconds(1), this::get),
                    ClosedLoop.rate(inFlight, Duration.ofSeconds(2), this::put),
                    ClosedLoop.rate(inFlight, Duration.ofSeconds(1), this::get),
                    cluster.committedEntries());
        }
    }

    /** Measures one round of puts and one of gets, each for the given time. */
    void measureRequests(Duration time) throws IOException, InterruptedException {
        long entriesBefore = cluster.committedEntries();
        double puts = measure("put", time, this::put);
        add("put: writes per log entry", puts / (cluster.committedEntries() - entriesBefore));
        measure("get", time, this::get);
    }

    /** Measures only the rates, with another number of requests in flight. */
    void measureRates(int requests, Duration time) throws InterruptedException {
        String depth = String.format(Locale.ROOT, ", %,d in flight", requests);
        add("**puts/s**" + depth, ClosedLoop.rate(requests, time, this::put));
        add("**gets/s**" + depth, ClosedLoop.rate(requests, time, this::get));
    }

    /** Returns the number of requests. */
    private long measure(String name, Duration time, Supplier<CompletableFuture<?>> request)
            throws IOException, InterruptedException {
        CpuMeter meter = CpuMeter.start(cluster.processes());
        long started = System.nanoTime();
        long requests = ClosedLoop.runFor(inFlight, time, request);
        double nanos = (double) (System.nanoTime() - started);
        CpuMeter.Usage usage = meter.read();
        add("**" + name + "s/s**", requests * 1e9 / nanos);
        add(name + ": CPU µs, all nodes", usage.cpuNanos() / 1e3 / requests);
        add(name + ": CPU µs, busiest node", usage.busiestNanos() / 1e3 / requests);
        add(name + ": CPU µs, compilers", usage.compilerNanos() / 1e3 / requests);
        add(name + ": cores used by the busiest node", usage.busiestNanos() / nanos);
        add(name + ": context switches", (double) usage.switches() / requests);
        return requests;
    }

    void measureIdle(Duration time) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
        CpuMeter meter = CpuMeter.start(cluster.processes());
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        CpuMeter.Usage usage = meter.read();
        add("idle: CPU ms per second", usage.cpuNanos() * 1e3 / usage.elapsedNanos());
        add("idle: context switches per second", usage.switches() * 1e9 / usage.elapsedNanos());
    }

    private void add(String row, double result) {
        System.err.printf(Locale.ROOT, "%s, %s: %.2f%n", column, row, result);
        table.add(row, column, result);
    }

    private CompletableFuture<?> put() {
        return cluster.put(Keys.inOrder(random.nextInt(KEYS)), value);
    }

    private CompletableFuture<?> get() {
        return cluster.get(Keys.inOrder(random.nextInt(KEYS)))
                .thenAccept(found -> Objects.requireNonNull(found, "a key is missing"));
    }
}
