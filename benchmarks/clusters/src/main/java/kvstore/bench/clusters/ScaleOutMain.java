package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.RatioTable;

/**
 * {@code benchmarks/run scale-out [ROUNDS] [WARM_UP]}: saturates three unsharded nodes and six sharded ones, with the same
 * CPU quota for each node, and prints a Markdown table. The warm-up has no quota, and is in seconds per node.
 */
public final class ScaleOutMain {
    private static final int UNSHARDED_NODES = 3;

    /** Also the number of shards, so that each node leads one. */
    private static final int SHARDED_NODES = 6;

    private static final int IN_FLIGHT = 1_024;

    /** The most that a node accepts on one connection. Deeper queues give larger batches, and so higher rates. */
    private static final int MAX_IN_FLIGHT = 4_096;

    private static final Duration MEASUREMENT = Duration.ofSeconds(3);

    /** The share of the machine for six nodes. The rest is for the client, the compilers and the kernel. */
    private static final double MACHINE_SHARE = 0.6;

    private ScaleOutMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        long warmUpSeconds = arguments.length > 1 ? Long.parseLong(arguments[1]) : 17;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        // With larger quotas, the single client would be the bottleneck.
        double cores = MACHINE_SHARE * Math.min(2, machine.cores()) / SHARDED_NODES;
        RatioTable table = new RatioTable(column(SHARDED_NODES), column(UNSHARDED_NODES));
        try (CpuQuotas quotas = new CpuQuotas()) {
            for (int nodes : new int[] {UNSHARDED_NODES, SHARDED_NODES}) {
                try (ScratchDirectory scratch = ScratchDirectory.in(parent, "scale-out");
                        OurCluster cluster = new OurCluster(scratch.path().resolve("ours"), OurCluster.Kind.STANDARD)) {
                    MeteredLoad load = new MeteredLoad(cluster, IN_FLIGHT, table, column(nodes));
                    cluster.start(nodes);
                    balanceIfSharded(cluster, nodes);
                    load.warmUp(Duration.ofSeconds(nodes * warmUpSeconds));
                    balanceIfSharded(cluster, nodes); // an election may have moved a leader
                    if (quotas.areAvailable()) {
                        quotas.limit(cluster.processes(), cores);
                    }
                    for (int round = 0; round < rounds; round++) {
                        load.measureRequests(MEASUREMENT);
                        load.measureRates(MAX_IN_FLIGHT, MEASUREMENT);
                    }
                }
            }
            String limit = quotas.areAvailable()
                    ? String.format(Locale.ROOT, "Each node had a quota of %.2f cores. ", cores)
                    : "**CPU quotas were unavailable: compare the busiest node's CPU time, not the rates.** ";
            System.out.print(table.markdown(limit
                    + RatioTable.caption(rounds, machine, "benchmarks/run scale-out " + rounds + " " + warmUpSeconds)));
        }
    }

    private static void balanceIfSharded(OurCluster cluster, int nodes) throws IOException, InterruptedException {
        if (nodes == SHARDED_NODES) {
            cluster.balance(nodes);
        }
    }

    private static String column(int nodes) {
        return nodes + (nodes == SHARDED_NODES ? " sharded nodes" : " unsharded nodes");
    }
}
