package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Stream;
import kvstore.bench.clusters.WarmUpLoad.Workload;
import kvstore.bench.process.CpuMeter;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.MarkdownPage;
import kvstore.bench.report.Numbers;
import kvstore.bench.report.RatioTable;
import kvstore.bench.report.Table;
import kvstore.bench.workload.ClosedLoop;
import kvstore.bench.workload.Transfers;
import kvstore.net.Address;
import kvstore.net.KvClient;

/**
 * {@code benchmarks/run etcd [ROUNDS] [SECONDS] [TURN]}: compares {@code kv cluster start --etcd-port} with three nodes of
 * etcd, cold and warm, and prints Markdown tables. The warm-up has eight turns of TURN seconds for each cluster.
 */
public final class EtcdApiMain {
    private static final int IN_FLIGHT = 64;
    private static final int RANGES_IN_FLIGHT = 8;
    private static final int WATCHERS = 1_000;
    private static final int ACCOUNTS = 100_000;
    private static final int WARM_UP_TURNS = 8;

    /** Keeps most of one store's background work out of the other's turn. */
    private static final long PAUSE_MILLIS = 500;

    private final Store ours;
    private final Store etcd;
    private final RatioTable table;
    private final int rounds;
    private final Duration measurement;
    private final Duration warmUpTurn;

    /** @param bank transactions through the store's fastest Java client */
    private record Store(
            String name, JetcdLoad jetcd, EtcdApiClient stubs, Transfers.Bank bank, List<ProcessHandle> nodes) {}

    private interface Load {
        double rate(Store store, Duration time) throws IOException, InterruptedException;
    }

    /** One store's turn in a round, which reports its results by row. */
    private interface Turn {
        void run(Store store, Duration time, ObjDoubleConsumer<String> results)
                throws IOException, InterruptedException;
    }

    private EtcdApiMain(Store ours, Store etcd, int rounds, Duration measurement, Duration warmUpTurn) {
        this.ours = ours;
        this.etcd = etcd;
        this.table = new RatioTable(ours.name, etcd.name);
        this.rounds = rounds;
        this.measurement = measurement;
        this.warmUpTurn = warmUpTurn;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        Duration time = Duration.ofSeconds(arguments.length > 1 ? Long.parseLong(arguments[1]) : 2);
        Duration turn = Duration.ofSeconds(arguments.length > 2 ? Long.parseLong(arguments[2]) : 15);
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                LaunchedCluster ourNodes = new LaunchedCluster(scratch.path().resolve("ours"));
                EtcdCluster etcdNodes = new EtcdCluster(scratch.path().resolve("etcd"))) {
            warmUpClient(scratch.path().resolve("temporary"), turn.multipliedBy(2));
            etcdNodes.start();
            List<Address> ourEndpoints = ourNodes.startWithEtcd();
            try (JetcdLoad ours = new JetcdLoad(ourEndpoints);
                    JetcdLoad etcd = new JetcdLoad(etcdNodes.endpoints());
                    EtcdApiClient ourStubs = new EtcdApiClient(ourEndpoints);
                    EtcdApiClient etcdStubs = new EtcdApiClient(etcdNodes.endpoints());
                    KvClient pipelining = KvClient.connect(ourNodes.address())) {
                EtcdApiMain benchmark = new EtcdApiMain(
                        new Store("ours", ours, ourStubs, new Transfers.StoreBank(pipelining), ourNodes.processes()),
                        new Store(
                                "etcd " + etcdStubs.version(),
                                etcd,
                                etcdStubs,
                                etcdNodes.bank(),
                                etcdNodes.processes()),
                        rounds,
                        time,
                        turn);
                Table warmUp = benchmark.measureWarmUp();
                benchmark.measureWarm();
                benchmark.print(warmUp, machine);
            }
        }
    }

    /** Warms up jetcd on a temporary cluster, so that the cold rows measure the nodes rather than the client. */
    private static void warmUpClient(Path directory, Duration time) throws IOException, InterruptedException {
        try (EtcdCluster temporary = new EtcdCluster(directory)) {
            temporary.start();
            try (JetcdLoad client = new JetcdLoad(temporary.endpoints())) {
                var _ = new WarmUpLoad(client).runTurn(time);
            }
        }
    }

    private void print(Table warmUp, MachineInfo machine) {
        long turn = warmUpTurn.toSeconds();
        MarkdownPage page = new MarkdownPage();
        page.paragraph(table.markdown("The warm-up, turn by turn, as ours / etcd:"));
        page.table(warmUp);
        page.paragraph("Cold: one run, in the first " + turn + " seconds of load. Warm: after " + WARM_UP_TURNS * turn
                + " seconds. "
                + RatioTable.caption(
                        rounds, machine, "benchmarks/run etcd " + rounds + " " + measurement.toSeconds() + " " + turn));
        System.out.print(page.end());
    }

    /** Adds the first turn as the cold rows, and returns a table of all turns. */
    private Table measureWarmUp() throws IOException, InterruptedException {
        Stream<String> labels = Stream.of(Workload.values()).map(workload -> workload.label);
        Table turns = new Table(
                "seconds of load",
                Stream.concat(labels, Stream.of("compilers, % of our CPU time")).toList());
        WarmUpLoad ourLoad = new WarmUpLoad(ours.jetcd);
        WarmUpLoad etcdLoad = new WarmUpLoad(etcd.jetcd);
        for (int turn = 0; turn < WARM_UP_TURNS; turn++) {
            Map<Workload, String> rates = new EnumMap<>(Workload.class);
            runTurn(etcd, etcdLoad, turn).forEach((workload, rate) -> rates.put(workload, format(rate)));
            CpuMeter meter = CpuMeter.start(ours.nodes);
            List<String> cells = new ArrayList<>();
            runTurn(ours, ourLoad, turn)
                    .forEach((workload, rate) -> cells.add(format(rate) + " / " + rates.get(workload)));
            CpuMeter.Usage usage = meter.read();
            cells.add(Long.toString(
                    Math.round(100.0 * usage.compilerNanos() / (usage.compilerNanos() + usage.cpuNanos()))));
            String seconds = turn * warmUpTurn.toSeconds() + " to " + (turn + 1) * warmUpTurn.toSeconds();
            System.err.println("seconds " + seconds + ": " + cells);
            turns.row(seconds, cells);
        }
        etcd.stubs.loadFrom(etcdLoad.keys());
        ours.stubs.loadFrom(ourLoad.keys());
        return turns;
    }

    private Map<Workload, Double> runTurn(Store store, WarmUpLoad load, int turn) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        Map<Workload, Double> rates = load.runTurn(warmUpTurn);
        if (turn == 0) {
            rates.forEach((workload, rate) -> table.add("cold: " + workload.label, store.name, rate));
        }
        return rates;
    }

    private static String format(double rate) {
        return Numbers.rate(OptionalDouble.of(rate));
    }

    private void measureWarm() throws IOException, InterruptedException {
        for (Workload workload : Workload.values()) {
            measureWarm(workload);
        }
        measure(
                "ranges of 100 keys/s, 8 in flight",
                (store, time) -> ClosedLoop.rate(RANGES_IN_FLIGHT, time, store.jetcd::range));
        for (Store store : List.of(ours, etcd)) {
            table.add("resident memory of all nodes, MiB", store.name, Measurement.memoryMebibytes(store.nodes));
        }
        measure(
                "events/s, 1,000 watchers of one key",
                (store, time) -> store.jetcd.watch(JetcdLoad.key("/watched/", 0), WATCHERS, time));
        measure("the same on ten streams (gRPC stubs)", (store, time) -> store.stubs.watch(WATCHERS, time));
        measure("keys/s, list in pages of 500 (gRPC stubs)", (store, time) -> store.stubs.list());
        measure(
                "Kubernetes-style transactions/s, 64 in flight",
                (store, time) -> ClosedLoop.rate(IN_FLIGHT, time, store.jetcd::create));
        measureTransfers();
    }

    private void measureWarm(Workload workload) throws IOException, InterruptedException {
        takeTurns((store, time, results) -> {
            CpuMeter meter = CpuMeter.start(store.nodes);
            long started = System.nanoTime();
            long requests =
                    ClosedLoop.runFor(workload.inFlight, time, workload.writes ? store.jetcd::put : store.jetcd::get);
            results.accept("warm: " + workload.label, requests * 1e9 / (System.nanoTime() - started));
            if (workload.inFlight == 1) {
                CpuMeter.Usage usage = meter.read();
                String cpuRow = "CPU µs of all nodes per single " + (workload.writes ? "put" : "get");
                results.accept(cpuRow, (usage.cpuNanos() + usage.compilerNanos()) / 1e3 / requests);
                results.accept(cpuRow + ", without compilers", usage.cpuNanos() / 1e3 / requests);
            }
        });
    }

    private void measureTransfers() throws IOException, InterruptedException {
        Transfers ourTransfers = Transfers.among(ACCOUNTS, ours.bank);
        Transfers etcdTransfers = Transfers.among(ACCOUNTS, etcd.bank);
        ourTransfers.perSecond(IN_FLIGHT, (double) warmUpTurn.toSeconds()); // no other row uses our own protocol
        measure(
                "not like for like: transfers/s, 64 in flight, our pipelining client against gRPC stubs",
                (store, time) -> (store.equals(ours) ? ourTransfers : etcdTransfers)
                        .perSecond(IN_FLIGHT, (double) time.toMillis() / 1e3));
        ourTransfers.verify();
        etcdTransfers.verify();
    }

    /** Measures a load that was not part of the warm-up, after a short warm-up of its own. */
    private void measure(String row, Load load) throws IOException, InterruptedException {
        for (Store store : List.of(etcd, ours)) {
            var _ = load.rate(store, warmUpTurn.dividedBy(3));
        }
        takeTurns((store, time, results) -> results.accept(row, load.rate(store, time)));
    }

    private void takeTurns(Turn turn) throws IOException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            for (Store store : StoreRound.order(List.of(ours, etcd), round)) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                turn.run(store, measurement, (row, result) -> {
                    System.err.printf(Locale.ROOT, "%s, %s: %.0f%n", row, store.name, result);
                    table.add(row, store.name, result);
                });
            }
        }
    }
}
