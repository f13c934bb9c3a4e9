package kvstore.bench.servers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kvstore.bench.clusters.ResultsSection;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Program;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.ClosedLoop;
import kvstore.bench.workload.SteadyLoad;

/**
 * {@code benchmarks/run servers [ROUNDS] [SECONDS] [PAGE]}: compares {@code kv serve} with Redis, and writes tables to
 * a page or to standard output.
 */
public final class ServersMain {
    private static final double WARM_UP_SECONDS = 10;
    private static final int PAUSE_ROUNDS = 5;
    private static final int IN_FLIGHT = 64;
    private static final int CALLS_A_SECOND = 7_500;
    private static final int STREAMED_A_SECOND = 60_000;

    /** A row of the first table: a workload and its durability mode. */
    private record Row(String name, boolean forced, RedisLoad load) {}

    private static final List<Row> ROWS = List.of(
            new Row("SET, fsync before the response", true, new RedisLoad("set", 1)),
            new Row("SET", false, new RedisLoad("set", 1)),
            new Row("GET", false, new RedisLoad("get", 1)),
            new Row("SET, pipelines of 32", false, new RedisLoad("set", 32)),
            new Row("GET, pipelines of 32", false, new RedisLoad("get", 32)));

    private final Path scratch;
    private final int rounds;
    private final double seconds;
    private final StringBuilder page = new StringBuilder();

    private ServersMain(int rounds, double seconds) {
        this.scratch = Path.of(System.getProperty("kvstore.bench.directory"));
        this.rounds = rounds;
        this.seconds = seconds;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        double seconds = arguments.length > 1 ? Double.parseDouble(arguments[1]) : 2;
        if (arguments.length > 2) {
            ExternalCpuLoad.requireNone();
        }
        ResultsSection.writeOrPrint(arguments, 2, new ServersMain(rounds, seconds).measure());
    }

    private String measure() throws IOException, InterruptedException {
        MachineInfo machine = MachineInfo.look(scratch);
        page.append(String.format(Locale.ROOT, """
                ## Our server beside Redis

                Both servers keep their data on disk. `redis-benchmark` runs 50 clients with 100,000 random keys and values of 100 bytes. In the first row,
                a write is fsynced before the response (`--durability sync`, `appendfsync always`); in the others, within a second (`interval`, `everysec`).
                The servers take turns, after a warm-up. Without pipelining, `redis-benchmark` itself is the limit on two processors, for either server.

                | commands a second | `redis-server` %s | `kv serve` | ours ÷ Redis | CPU µs per command: Redis | ours |
                |---|---:|---:|---:|---:|---:|
                """, Program.versionOf("redis-server")));
        besideRedis(true);
        besideRedis(false);
        page.append(String.format(
                Locale.ROOT,
                "%nMedian of %d rounds, ± half their range; %.0f s per measurement. %s.%s%nMade by %s.%n",
                rounds,
                seconds,
                machine.describe(),
                machine.warning(),
                Provenance.by(String.format(
                        Locale.ROOT, "benchmarks/run servers %d %.0f docs/benchmarks/clusters.md", rounds, seconds))));
        return page.toString();
    }

    private void besideRedis(boolean forced) throws IOException, InterruptedException {
        try (ScratchDirectory directory = ScratchDirectory.in(scratch, "servers");
                MeasuredServer redis = MeasuredServer.redis(directory.path().resolve("redis"), forced);
                MeasuredServer ours = MeasuredServer.ours(directory.path().resolve("ours"), forced)) {
            List<Row> rows = ROWS.stream().filter(row -> row.forced() == forced).toList();
            for (Row row : rows) {
                row.load().run(redis, 0); // also fills the store
                row.load().run(ours, WARM_UP_SECONDS); // JIT warm-up
            }
            for (Row row : rows) {
                System.err.println(row.name());
                List<RedisLoad.Speed> theirs = new ArrayList<>();
                List<RedisLoad.Speed> own = new ArrayList<>();
                for (int round = 0; round < rounds; round++) {
                    theirs.add(row.load().run(redis, seconds));
                    own.add(row.load().run(ours, seconds));
                }
                add(row, theirs, own);
            }
            if (!forced) {
                overGrpc(ours);
            }
        }
    }

    private void add(Row row, List<RedisLoad.Speed> theirs, List<RedisLoad.Speed> own) {
        Sample redis = Sample.of(theirs, RedisLoad.Speed::perSecond);
        Sample ours = Sample.of(own, RedisLoad.Speed::perSecond);
        page.append(String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.2f | %.1f | %.1f |%n",
                row.name(),
                Numbers.withSpread(redis),
                Numbers.withSpread(ours),
                ours.median().orElseThrow() / redis.median().orElseThrow(),
                Sample.median(theirs, RedisLoad.Speed::processorMicros),
                Sample.median(own, RedisLoad.Speed::processorMicros)));
    }

    private void overGrpc(MeasuredServer server) throws IOException, InterruptedException {
        page.append("""

                The next table measures the same server over gRPC, with 64 requests in flight. Clients in other languages make one unary call per request;
                the Java client sends all requests over one stream.

                | | requests a second | fixed rate | p99 at that rate, ms | p99 at half the throughput, ms |
                |---|---:|---:|---:|---:|
                """);
        try (GrpcRequests requests = new GrpcRequests(server.grpcAddress())) {
            add("gets, unary calls", CALLS_A_SECOND, requests::getByCall);
            add("puts, unary calls", CALLS_A_SECOND, requests::putByCall);
            add("gets, one stream", STREAMED_A_SECOND, requests::getByStream);
            add("puts, one stream", STREAMED_A_SECOND, requests::putByStream);
            addPauses();
        }
    }

    private void add(String name, int steadyRate, Supplier<CompletableFuture<?>> request) throws InterruptedException {
        System.err.println(name);
        ClosedLoop.runFor(IN_FLIGHT, duration(WARM_UP_SECONDS), request);
        List<Double> speeds = new ArrayList<>();
        List<Double> atSteadyRate = new ArrayList<>();
        List<Double> atHalfSpeed = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            speeds.add(ClosedLoop.rate(IN_FLIGHT, duration(seconds), request));
            atSteadyRate.add(SteadyLoad.p99Millis(steadyRate, duration(seconds), request));
            atHalfSpeed.add(SteadyLoad.p99Millis(speeds.get(round) / 2, duration(seconds), request));
        }
        page.append(String.format(
                Locale.ROOT,
                "| %s | %s | %,d | %s | %s |%n",
                name,
                Numbers.withSpread(Sample.of(speeds, speed -> speed)),
                steadyRate,
                Numbers.withSpread(Sample.of(atSteadyRate, time -> time)),
                Numbers.withSpread(Sample.of(atHalfSpeed, time -> time))));
    }

    /** Reports the latency floor of the load generator itself. */
    private void addPauses() throws InterruptedException {
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < PAUSE_ROUNDS; round++) {
            times.add(SteadyLoad.p99Millis(
                    CALLS_A_SECOND, duration(seconds), () -> CompletableFuture.completedFuture(true)));
        }
        page.append(String.format(
                Locale.ROOT,
                "%nThe p99 varies between rounds, so rely only on its magnitude. At 7,500 requests a second, the load generator alone, without a server,%n"
                        + "has a 99th percentile of %.2f ms; in the worst of %d rounds, %.2f ms.%n",
                Sample.median(times, time -> time),
                PAUSE_ROUNDS,
                Collections.max(times)));
    }

    private static Duration duration(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }
}
