package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.RatioTable;
import kvstore.bench.workload.Transfers;

/**
 * {@code benchmarks/run cluster-transactions [ROUNDS] [SECONDS] [KEYS]}: compares transfers on three nodes with etcd,
 * and prints a Markdown table. Both clusters run throughout, so that the rounds can alternate after a single warm-up.
 */
public final class TransfersMain {
    private static final int IN_FLIGHT = 64;

    /** The warm-up, in multiples of a measurement. The JIT compilers of four JVMs need about a minute. */
    private static final int OUR_WARM_UP = 15;

    private static final int ETCD_WARM_UP = 3;

    private TransfersMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        String secondsText = arguments.length > 1 ? arguments[1] : "4";
        double seconds = Double.parseDouble(secondsText);
        int keys = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 100_000;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                OurCluster ours = new OurCluster(scratch.path().resolve("ours"), OurCluster.Kind.STANDARD);
                EtcdCluster etcd = new EtcdCluster(scratch.path().resolve("etcd"))) {
            ours.start();
            etcd.start();
            Map<String, Transfers> clusters = Map.of(
                    ours.name(), warmUp(ours.name(), Transfers.among(keys, ours.bank()), OUR_WARM_UP * seconds),
                    etcd.name(), warmUp(etcd.name(), Transfers.among(keys, etcd.bank()), ETCD_WARM_UP * seconds));
            RatioTable table = new RatioTable(ours.name(), etcd.name());
            for (int round = 0; round < rounds; round++) {
                for (var cluster : StoreRound.order(List.copyOf(clusters.entrySet()), round)) {
                    System.err.println("round " + (round + 1) + ": " + cluster.getKey());
                    table.add(
                            "transfers/s, three nodes, " + IN_FLIGHT + " in flight",
                            cluster.getKey(),
                            cluster.getValue().perSecond(IN_FLIGHT, seconds));
                }
            }
            for (Transfers transfers : clusters.values()) {
                transfers.verify();
            }
            System.out.print(table.markdown(RatioTable.caption(
                    rounds,
                    machine,
                    "benchmarks/run cluster-transactions " + rounds + " " + secondsText + " " + keys)));
        }
    }

    private static Transfers warmUp(String name, Transfers transfers, double seconds) throws IOException {
        System.err.println("warm-up: " + name);
        transfers.perSecond(IN_FLIGHT, seconds);
        return transfers;
    }
}
