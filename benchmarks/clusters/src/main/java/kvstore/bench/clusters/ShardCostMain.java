package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.RatioTable;

/**
 * {@code benchmarks/run shard-cost [ROUNDS] [WARM_UP]}: measures the CPU time and context switches of four nodes before and
 * after sharding, and then runs {@link CrossShardCosts} on the warm nodes. Prints Markdown tables. The warm-up is in seconds
 * per node.
 */
public final class ShardCostMain {
    private static final int NODES = 4;
    private static final int SHARDS = 8;
    private static final int IN_FLIGHT = 64;
    private static final Duration MEASUREMENT = Duration.ofSeconds(2);
    private static final String SHARDED = SHARDS + " shards";
    private static final String UNSHARDED = "unsharded";

    private ShardCostMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        long warmUpSeconds = arguments.length > 1 ? Long.parseLong(arguments[1]) : 13;
        Duration warmUp = Duration.ofSeconds(NODES * warmUpSeconds);
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        RatioTable table = new RatioTable(SHARDED, UNSHARDED);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "shard-cost");
                OurCluster cluster = new OurCluster(scratch.path().resolve("ours"), OurCluster.Kind.STANDARD)) {
            cluster.start(NODES);
            measure(new MeteredLoad(cluster, IN_FLIGHT, table, UNSHARDED), warmUp, rounds);
            cluster.balance(SHARDS);
            measure(new MeteredLoad(cluster, IN_FLIGHT, table, SHARDED), warmUp, rounds);
            System.out.println(table.markdown("Transactions and snapshots on the same sharded nodes:"));
            String caption =
                    RatioTable.caption(rounds, machine, "benchmarks/run shard-cost " + rounds + " " + warmUpSeconds);
            System.out.print(CrossShardCosts.measure(cluster, rounds, (int) MEASUREMENT.toSeconds(), caption));
        }
    }

    private static void measure(MeteredLoad load, Duration warmUp, int rounds)
            throws IOException, InterruptedException {
        load.warmUp(warmUp);
        for (int round = 0; round < rounds; round++) {
            load.measureRequests(MEASUREMENT);
            load.measureIdle(MEASUREMENT);
        }
    }
}
