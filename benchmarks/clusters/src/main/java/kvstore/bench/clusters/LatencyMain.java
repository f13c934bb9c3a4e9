package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.RatioTable;
import kvstore.ports.TcpProxy;

/**
 * {@code benchmarks/run cluster-latency [ROUNDS]}: compares the failover gap, and the latency of writes between distant
 * nodes, with etcd. Prints a Markdown table.
 */
public final class LatencyMain {
    private static final int WRITERS = 16;
    private static final Duration ROUND_TRIP = Duration.ofMillis(10);
    private static final Duration MAX_PAUSE = Duration.ofMillis(20);
    private static final Duration MEASUREMENT = Duration.ofSeconds(3);

    private LatencyMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        RatioTable table = new RatioTable(OurCluster.Kind.STANDARD.column(), "etcd");
        distantNodes(parent, rounds, table);
        failover(parent, rounds, table);
        System.out.print(
                table.markdown(RatioTable.caption(rounds, machine, "benchmarks/run cluster-latency " + rounds)));
    }

    private static void failover(Path parent, int rounds, RatioTable table) throws IOException, InterruptedException {
        List<Function<Path, Cluster>> clusters =
                List.of(nodes -> new OurCluster(nodes, OurCluster.Kind.STANDARD), EtcdCluster::new);
        for (int round = 0; round < rounds; round++) {
            for (Function<Path, Cluster> factory : StoreRound.order(clusters, round)) {
                try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                        Cluster cluster = factory.apply(scratch.path().resolve("nodes"))) {
                    System.err.println("failover, round " + (round + 1) + ": " + cluster.name());
                    cluster.start();
                    WriteLatency.medianMillis(cluster, 1, Duration.ZERO, MEASUREMENT); // warm-up
                    table.add(
                            "longest put when the leader is killed, ms",
                            cluster.name(),
                            WriteLatency.failoverMillis(cluster));
                }
            }
        }
    }

    private static void distantNodes(Path parent, int rounds, RatioTable table)
            throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                TcpProxy proxy = new TcpProxy(ROUND_TRIP);
                OurCluster ours = new OurCluster(scratch.path().resolve("ours"), OurCluster.Kind.STANDARD);
                EtcdCluster etcd = new EtcdCluster(scratch.path().resolve("etcd"))) {
            ours.startBehind(proxy);
            etcd.startBehind(proxy);
            WriteLatency.medianMillis(ours, WRITERS, Duration.ZERO, MEASUREMENT.multipliedBy(8)); // warm-up
            WriteLatency.medianMillis(etcd, WRITERS, Duration.ZERO, MEASUREMENT);
            String row = "median put, " + ROUND_TRIP.toMillis() + " ms round trip, " + WRITERS + " writers";
            for (int round = 0; round < rounds; round++) {
                for (Cluster cluster : StoreRound.order(List.<Cluster>of(ours, etcd), round)) {
                    System.err.println("distant nodes, round " + (round + 1) + ": " + cluster.name());
                    table.add(
                            row + ", ms",
                            cluster.name(),
                            WriteLatency.medianMillis(cluster, WRITERS, Duration.ZERO, MEASUREMENT));
                    table.add(
                            row + " that pause, ms",
                            cluster.name(),
                            WriteLatency.medianMillis(cluster, WRITERS, MAX_PAUSE, MEASUREMENT));
                }
            }
        }
    }
}
