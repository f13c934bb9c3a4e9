package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.SteadyLoad;
import kvstore.net.KvClient;

/**
 * {@code benchmarks/run moves [PAGE]}: measures request latency while nodes are added and removed, and writes a table
 * to a page or to standard output.
 */
public final class MovesMain {
    private static final int PER_SECOND = 400;

    private static final int ROUNDS = 2;
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 100;
    private static final String SHARDING = "initial sharding (once)";
    private static final String BASELINE = "baseline";

    /** JIT warm-up time. It is long because several nodes share the CPUs. */
    private static final long WARM_UP_SECONDS = 60;

    private static final long BASELINE_SECONDS = 20;

    /**
     * How long leadership takes to reach a new node. The node gets none in its first 30 seconds, and leadership is
     * rebalanced every 30 seconds.
     */
    private static final long LEADS_MOVE_SECONDS = 60;

    private record Phase(double seconds, double puts, double gets) {}

    private final LaunchedCluster cluster;

    /** The results per round for each table row. */
    private final Map<String, List<Phase>> phases = new LinkedHashMap<>();

    private MovesMain(LaunchedCluster cluster) {
        this.cluster = cluster;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length > 0) {
            ExternalCpuLoad.requireNone();
        }
        Path scratch = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(scratch);
        try (ScratchDirectory directory = ScratchDirectory.in(scratch, "moves");
                LaunchedCluster cluster = new LaunchedCluster(directory.path().resolve("nodes"))) {
            MovesMain moves = new MovesMain(cluster);
            moves.measure();
            ResultsSection.writeOrPrint(arguments, 0, moves.page(machine));
        }
    }

    private void measure() throws IOException, InterruptedException {
        cluster.start("4");
        try (KvClient client = KvClient.connect(cluster.address());
                SteadyLoad load = startLoad(client)) {
            TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
            during(SHARDING, load, () -> cluster.command("balance"));
            cluster.command("remove", "4");
            TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
            for (int round = 1; round <= ROUNDS; round++) {
                during(BASELINE, load, () -> TimeUnit.SECONDS.sleep(BASELINE_SECONDS));
                during("a fourth node joins and receives replicas", load, () -> {
                    cluster.command("add");
                    cluster.command("balance");
                });
                during("leadership moves to the new node", load, () -> TimeUnit.SECONDS.sleep(LEADS_MOVE_SECONDS));
                during("the node is removed", load, () -> cluster.command("remove", "4"));
            }
        }
    }

    private static SteadyLoad startLoad(KvClient client) {
        Random random = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return SteadyLoad.start(PER_SECOND, number -> {
            byte[] key =
                    String.format(Locale.ROOT, "%016d", random.nextInt(KEYS)).getBytes(StandardCharsets.US_ASCII);
            return isPut(number) ? client.putAsync(key, value) : client.getAsync(key);
        });
    }

    private static boolean isPut(long number) {
        return number % 2 == 0;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void during(String name, SteadyLoad load, Work work) throws IOException, InterruptedException {
        System.err.println(name);
        long from = System.nanoTime();
        work.run();
        long to = System.nanoTime();
        phases.computeIfAbsent(name, first -> new ArrayList<>())
                .add(new Phase(
                        (to - from) / 1e9,
                        load.p99Millis(MovesMain::isPut, from, to),
                        load.p99Millis(number -> !isPut(number), from, to)));
    }

    private String page(MachineInfo machine) {
        StringBuilder page = new StringBuilder(String.format(Locale.ROOT, """
                ## Requests while nodes come and go

                All nodes run on one machine. A client sends %d requests a second, half of them puts, without waiting for responses. The table shows the
                p99 latency while [nodes are added and removed](../operate/cluster-nodes.md).

                | phase | s | puts, ms | gets, ms |
                |---|---:|---:|---:|
                """, PER_SECOND));
        double worst = 0;
        for (String name : phases.keySet()) {
            double puts = median(name, Phase::puts);
            double gets = median(name, Phase::gets);
            page.append(String.format(
                    Locale.ROOT,
                    "| %s | %.0f | %s | %s |%n",
                    name,
                    median(name, Phase::seconds),
                    Numbers.withSpread(sample(name, Phase::puts)),
                    Numbers.withSpread(sample(name, Phase::gets))));
            if (!name.equals(SHARDING)) {
                worst = Math.max(
                        worst, Math.max(puts / median(BASELINE, Phase::puts), gets / median(BASELINE, Phase::gets)));
            }
        }
        return page.append(String.format(
                        Locale.ROOT,
                        "%nWhile the fourth node is added and removed, the p99 latency is at most %.1f times the baseline.%n%nMedian of %d rounds, ± half their range. %s.%s%nMade by %s.%n",
                        worst,
                        ROUNDS,
                        machine.describe(),
                        machine.warning(),
                        Provenance.by("benchmarks/run moves docs/benchmarks/clusters.md")))
                .toString();
    }

    private double median(String name, ToDoubleFunction<Phase> metric) {
        return sample(name, metric).median().orElse(Double.NaN);
    }

    private Sample sample(String name, ToDoubleFunction<Phase> metric) {
        return Sample.of(phases.getOrDefault(name, List.of()), metric);
    }
}
