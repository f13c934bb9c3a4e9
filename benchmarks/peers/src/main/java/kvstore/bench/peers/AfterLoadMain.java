package kvstore.bench.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.Compression;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.RatioTable;
import kvstore.bench.store.Subject;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;

/**
 * {@code benchmarks/run after-load [ROUNDS]}: compares random gets with RocksDB directly after a new process has loaded a
 * million keys, without warm-up or rest. Prints a Markdown table.
 */
public final class AfterLoadMain {
    private static final List<String> STORES = List.of(TransactionsMain.OURS, Subjects.ROCKSDB_FILTERED);
    private static final long TIMEOUT_SECONDS = 300;
    private static final int SECONDS = 6;
    private static final Plan PLAN =
            new Plan(List.of(), 1_000_000, 100, 1, 64 << 20, 256 << 20, 1, 1).with(Compression.LZ4, 50, 0);

    private AfterLoadMain() {}

    public static void main(String[] arguments) throws IOException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        RatioTable table = new RatioTable(STORES.get(0), STORES.get(1));
        for (int round = 0; round < rounds; round++) {
            for (String store : StoreRound.order(STORES, round)) {
                System.err.println("round " + (round + 1) + ": " + store);
                Measurements measured = Measurements.empty();
                try (ScratchDirectory scratch = ScratchDirectory.in(parent, store)) {
                    new ChildJob("run", Subjects.named(store), PLAN, scratch.path())
                            .run(Child.class, List.of("-Xmx1g"), measured, TIMEOUT_SECONDS);
                }
                measured.metrics().forEach((row, value) -> table.add(row, store, value));
            }
        }
        System.out.print(table.markdown(RatioTable.caption(rounds, machine, "benchmarks/run after-load " + rounds)));
    }

    /** The process for one store in one round. */
    public static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws Exception {
            ChildJob job = ChildJob.of(arguments);
            Plan plan = job.plan();
            Keys keys = new Keys(plan.count(), plan.seed());
            Measurements measured = Measurements.empty();
            try (Subject store = job.provider().open(job.directory(), plan.settings(false))) {
                var load = WorkloadRunner.of(store, plan, keys).run(Workload.FILLRANDOM);
                measured.add("puts/s of the load", load.perSecond());
                for (int second = 1; second <= SECONDS; second++) {
                    Keys inNewOrder = new Keys(plan.count(), plan.seed() + second);
                    var gets = WorkloadRunner.of(store, plan, inNewOrder).run(Workload.READRANDOM);
                    measured.add("gets/s in second " + second, gets.perSecond());
                }
            }
            measured.print();
        }
    }
}
