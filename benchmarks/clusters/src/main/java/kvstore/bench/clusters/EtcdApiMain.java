package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.RatioTable;

/**
 * {@code benchmarks/run etcd [ROUNDS] [SECONDS]}: compares three nodes with three of etcd, through etcd's API and with
 * one client. Prints a Markdown table.
 */
public final class EtcdApiMain {
    private static final int NODES = 3;
    private static final int IN_FLIGHT = 64;
    private static final int WATCHERS = 1_000;

    /** Enough for the JIT compilers of four JVMs on two processors. etcd takes part in the last one. */
    private static final int WARM_UP_ROUNDS = 6;

    private EtcdApiMain() {}

    private interface Workload {
        double run(EtcdApiClient client, Duration time) throws InterruptedException;
    }

    private static Map<String, Workload> workloads() {
        Map<String, Workload> rows = new LinkedHashMap<>();
        rows.put("puts/s, 64 in flight", (client, time) -> client.rate(client::put, IN_FLIGHT, 1, time));
        rows.put(
                "Kubernetes-style transactions/s, 64 in flight",
                (client, time) -> client.rate(client::create, IN_FLIGHT, 1, time));
        rows.put("linearizable gets/s, 64 in flight", (client, time) -> client.rate(client::get, IN_FLIGHT, 1, time));
        rows.put(
                "puts/s, 64 in flight, spread over all nodes",
                (client, time) -> client.rate(client::put, IN_FLIGHT, NODES, time));
        rows.put(
                "linearizable gets/s, spread likewise",
                (client, time) -> client.rate(client::get, IN_FLIGHT, NODES, time));
        rows.put("puts/s, one at a time", (client, time) -> client.rate(client::put, 1, 1, time));
        rows.put("linearizable gets/s, one at a time", (client, time) -> client.rate(client::get, 1, 1, time));
        rows.put("keys/s, list of 100,000 in pages of 500", (client, time) -> client.list());
        rows.put("events/s, 1,000 watchers of one key", (client, time) -> client.watch(WATCHERS, time));
        return rows;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        Duration time = Duration.ofSeconds(arguments.length > 1 ? Long.parseLong(arguments[1]) : 3);
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                OurCluster ourNodes = new OurCluster(scratch.path().resolve("ours"), OurCluster.Kind.STANDARD);
                EtcdCluster etcdNodes = new EtcdCluster(scratch.path().resolve("etcd"))) {
            etcdNodes.start();
            try (EtcdApiClient ours = new EtcdApiClient(ourNodes.startWithEtcd(NODES));
                    EtcdApiClient etcd = new EtcdApiClient(etcdNodes.endpoints())) {
                String etcdName = "etcd " + etcd.version();
                RatioTable table = new RatioTable(ourNodes.name(), etcdName);
                ours.load();
                etcd.load();
                for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                    for (Map.Entry<String, Workload> row : workloads().entrySet()) {
                        for (EtcdApiClient client :
                                round < -1 ? List.of(ours) : StoreRound.order(List.of(ours, etcd), round)) {
                            String name = client.equals(ours) ? ourNodes.name() : etcdName;
                            double rate = row.getValue().run(client, time);
                            System.err.printf(Locale.ROOT, "round %d, %s, %s: %.0f%n", round, name, row.getKey(), rate);
                            if (round >= 0) {
                                table.add(row.getKey(), name, rate);
                            }
                        }
                    }
                }
                System.out.print(table.markdown(String.format(
                        Locale.ROOT,
                        "Median of %d rounds, ± half their range. %s.%s%nMade by %s.",
                        rounds,
                        machine.describe(),
                        machine.warning(),
                        Provenance.by("benchmarks/run etcd " + rounds + " " + time.toSeconds()))));
            }
        }
    }
}
