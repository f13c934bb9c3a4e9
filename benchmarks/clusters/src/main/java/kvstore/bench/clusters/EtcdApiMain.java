package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import kvstore.bench.process.CpuMeter;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.RatioTable;
import kvstore.bench.workload.ClosedLoop;
import kvstore.net.Address;
import kvstore.net.KvClient;

/**
 * {@code benchmarks/run etcd [ROUNDS] [SECONDS]}: compares {@code kv cluster start --etcd-port} with three nodes of etcd,
 * through the same clients. Prints a Markdown table.
 */
public final class EtcdApiMain {
    private static final int IN_FLIGHT = 64;
    private static final int RANGES_IN_FLIGHT = 8;
    private static final int WATCHERS = 1_000;

    /** Precedes the first round of each row, for both stores. */
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    /** Keeps most of one store's background work out of the other's turn. */
    private static final long PAUSE_MILLIS = 500;

    private final List<Store> stores;
    private final RatioTable table;
    private final int rounds;
    private final Duration measurement;

    /** @param fastestPut a put through the store's fastest Java client */
    private record Store(
            String name,
            JetcdLoad jetcd,
            EtcdApiClient stubs,
            Supplier<CompletableFuture<?>> fastestPut,
            List<ProcessHandle> nodes) {}

    private interface Load {
        double rate(Store store, Duration time) throws InterruptedException;
    }

    /** One store's turn in a round, which reports its results by row. */
    private interface Turn {
        void run(Store store, Duration time, ObjDoubleConsumer<String> results)
                throws IOException, InterruptedException;
    }

    private EtcdApiMain(Store ours, Store etcd, int rounds, Duration measurement) {
        this.stores = List.of(ours, etcd);
        this.table = new RatioTable(ours.name, etcd.name);
        this.rounds = rounds;
        this.measurement = measurement;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
        Duration time = Duration.ofSeconds(arguments.length > 1 ? Long.parseLong(arguments[1]) : 2);
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                LaunchedCluster ourNodes = new LaunchedCluster(scratch.path().resolve("ours"));
                EtcdCluster etcdNodes = new EtcdCluster(scratch.path().resolve("etcd"))) {
            etcdNodes.start();
            List<Address> ourEndpoints = ourNodes.startWithEtcd();
            try (JetcdLoad ours = new JetcdLoad(ourEndpoints);
                    JetcdLoad etcd = new JetcdLoad(etcdNodes.endpoints());
                    EtcdApiClient ourStubs = new EtcdApiClient(ourEndpoints);
                    EtcdApiClient etcdStubs = new EtcdApiClient(etcdNodes.endpoints());
                    KvClient pipelining = KvClient.connect(ourNodes.address())) {
                EtcdApiMain benchmark = new EtcdApiMain(
                        new Store("ours", ours, ourStubs, randomPut(pipelining::putAsync), ourNodes.processes()),
                        new Store(
                                "etcd " + etcdStubs.version(),
                                etcd,
                                etcdStubs,
                                randomPut(etcdNodes::put),
                                etcdNodes.processes()),
                        rounds,
                        time);
                etcd.load();
                ours.load();
                benchmark.measureAll();
                System.out.print(benchmark.table.markdown(
                        RatioTable.caption(rounds, machine, "benchmarks/run etcd " + rounds + " " + time.toSeconds())));
            }
        }
    }

    private static Supplier<CompletableFuture<?>> randomPut(BiFunction<byte[], byte[], CompletableFuture<?>> put) {
        return () -> put.apply(
                JetcdLoad.randomKey().getBytes(), JetcdLoad.randomValue().getBytes());
    }

    private void measureAll() throws IOException, InterruptedException {
        measureOneAtATime("puts/s, one at a time", "put", JetcdLoad::put);
        measure("puts/s, 64 in flight", (store, time) -> ClosedLoop.rate(IN_FLIGHT, time, store.jetcd::put));
        measureOneAtATime("linearizable gets/s, one at a time", "get", JetcdLoad::get);
        measure(
                "linearizable gets/s, 64 in flight",
                (store, time) -> ClosedLoop.rate(IN_FLIGHT, time, store.jetcd::get));
        measure(
                "ranges of 100 keys/s, 8 in flight",
                (store, time) -> ClosedLoop.rate(RANGES_IN_FLIGHT, time, store.jetcd::range));
        for (Store store : stores) {
            table.add("resident memory of all nodes, MB", store.name, Measurement.memoryMegabytes(store.nodes));
        }
        measure(
                "events/s, 1,000 watchers of one key",
                (store, time) -> store.jetcd.watch(JetcdLoad.key("/watched/", 0), WATCHERS, time));
        measure("the same on ten streams (gRPC stubs)", (store, time) -> store.stubs.watch(WATCHERS, time));
        measure("keys/s, list in pages of 500 (gRPC stubs)", (store, time) -> store.stubs.list());
        measure(
                "Kubernetes-style transactions/s, 64 in flight",
                (store, time) -> ClosedLoop.rate(IN_FLIGHT, time, store.jetcd::create));
        measure(
                "not like for like: puts/s, 64 in flight, our pipelining client against gRPC stubs",
                (store, time) -> ClosedLoop.rate(IN_FLIGHT, time, store.fastestPut));
    }

    private void measureOneAtATime(String row, String name, Function<JetcdLoad, CompletableFuture<?>> request)
            throws IOException, InterruptedException {
        takeTurns((store, time, results) -> {
            CpuMeter meter = CpuMeter.start(store.nodes);
            long started = System.nanoTime();
            long requests = ClosedLoop.runFor(1, time, () -> request.apply(store.jetcd));
            results.accept(row, requests * 1e9 / (System.nanoTime() - started));
            CpuMeter.Usage usage = meter.read();
            String cpuRow = "CPU µs of all nodes per single " + name;
            results.accept(cpuRow, (usage.cpuNanos() + usage.compilerNanos()) / 1e3 / requests);
            results.accept(cpuRow + ", without compilers", usage.cpuNanos() / 1e3 / requests);
        });
    }

    private void measure(String row, Load load) throws IOException, InterruptedException {
        takeTurns((store, time, results) -> results.accept(row, load.rate(store, time)));
    }

    private void takeTurns(Turn turn) throws IOException, InterruptedException {
        for (int round = -1; round < rounds; round++) {
            boolean warmUp = round < 0;
            for (Store store : StoreRound.order(stores, round + 1)) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                turn.run(store, warmUp ? WARM_UP : measurement, (row, result) -> {
                    System.err.printf(
                            Locale.ROOT, "%s, %s: %.0f%s%n", row, store.name, result, warmUp ? " (warm-up)" : "");
                    if (!warmUp) {
                        table.add(row, store.name, result);
                    }
                });
            }
        }
    }
}
