package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Program;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.Sample;

/**
 * {@code benchmarks/run clusters [ROUNDS] [SECONDS] [PAGE]}: compares this project's cluster with etcd,
 * and writes a table to a page or to standard output.
 */
public final class ClustersMain {
    private ClustersMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1;
        long seconds = arguments.length > 1 ? Long.parseLong(arguments[1]) : 3;
        if (arguments.length > 2) {
            ExternalCpuLoad.requireNone();
        }
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        List<Function<Path, Cluster>> clusters = List.of(
                EtcdCluster::new,
                nodes -> new OurCluster(nodes, OurCluster.Kind.STANDARD),
                nodes -> new OurCluster(nodes, OurCluster.Kind.ENCRYPTED));
        Map<String, Map<String, List<Double>>> metrics = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            for (Function<Path, Cluster> made : clusters) {
                try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                        Cluster cluster = made.apply(scratch.path().resolve("nodes"))) {
                    System.err.println("round " + round + ": " + cluster.name());
                    Measurement.of(cluster, seconds)
                            .forEach((name, metric) -> metrics.computeIfAbsent(name, first -> new LinkedHashMap<>())
                                    .computeIfAbsent(cluster.name(), first -> new ArrayList<>())
                                    .add(metric));
                }
            }
        }
        ResultsSection.writeOrPrint(arguments, 2, page(metrics, rounds, seconds, machine));
    }

    private static String page(
            Map<String, Map<String, List<Double>>> metrics, int rounds, long seconds, MachineInfo machine)
            throws IOException, InterruptedException {
        StringBuilder page = new StringBuilder(String.format(
                Locale.ROOT,
                """
                ## Our cluster beside etcd

                Each cluster has three nodes with their defaults, and fsyncs each write on a quorum before it acknowledges it. Keys have 16 bytes, and
                values 100 random bytes. After the cold rows, ours warms up for %d seconds, and etcd for %d.

                Our nodes have the JVM options of `kv cluster start`. In the last column, they also use [certificates](../operate/security.md).

                **The ratios are not like for like.** Our Java client pipelines its requests over one gRPC stream, while etcd gets one unary call per request.
                That favours ours in every row with several requests in flight. Our client also combines waiting puts of one key into one request.
                etcd's requests go directly to its leader through gRPC stubs, so its rates are higher than through jetcd above.

                | | etcd %s | ours | ours ÷ etcd | with TLS |
                |---|---:|---:|---:|---:|
                """,
                Measurement.warmUpSeconds(seconds),
                Measurement.SHORT_WARM_UP_SECONDS,
                Program.versionOf("etcd")));
        metrics.forEach((name, both) -> {
            double etcd = median(both, "etcd");
            double ours = median(both, OurCluster.Kind.STANDARD.column());
            page.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %.2f | %s |%n",
                    name,
                    shown(etcd),
                    shown(ours),
                    ours / etcd,
                    shown(median(both, OurCluster.Kind.ENCRYPTED.column()))));
        });
        page.append(String.format(
                Locale.ROOT,
                "%n%s; %d s per measurement. %s%n",
                rounds == 1 ? "One round" : "Median of " + rounds + " rounds",
                seconds,
                Provenance.of(
                        machine,
                        "benchmarks/run clusters " + rounds + " " + seconds + " docs/benchmarks/clusters.md")));
        return page.toString();
    }

    private static double median(Map<String, List<Double>> metrics, String cluster) {
        return Sample.median(metrics.getOrDefault(cluster, List.of()), Double::doubleValue);
    }

    private static String shown(double metric) {
        return Double.isNaN(metric) ? "–" : String.format(Locale.ROOT, metric < 100 ? "%.2f" : "%,.0f", metric);
    }
}
