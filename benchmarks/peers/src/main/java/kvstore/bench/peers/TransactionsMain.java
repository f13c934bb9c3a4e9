package kvstore.bench.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.LargePages;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.RatioTable;

/**
 * {@code benchmarks/run transactions [ROUNDS] [SECONDS] [KEYS]}: compares {@code leveled} with RocksDB on transactions,
 * on range deletion and as a Kafka Streams state store, and prints Markdown tables.
 */
public final class TransactionsMain {
    static final String OURS = "leveled";

    private static final String PEER = "RocksDB";
    private static final long TIMEOUT_SECONDS = 600;

    private TransactionsMain() {}

    public static void main(String[] arguments) throws IOException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        String seconds = arguments.length > 1 ? arguments[1] : "2";
        String keys = arguments.length > 2 ? arguments[2] : "100000";
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        String caption = RatioTable.caption(
                rounds, machine, "benchmarks/run transactions " + rounds + " " + seconds + " " + keys);
        RatioTable table = new RatioTable(OURS, PEER);
        for (TransactionsWorker.Suite suite : TransactionsWorker.Suite.values()) {
            for (int round = 0; round < rounds; round++) {
                for (String store : StoreRound.order(List.of(OURS, PEER), round)) {
                    System.err.println(suite + ", round " + (round + 1) + ": " + store);
                    Measurements measured = Measurements.empty();
                    try (ScratchDirectory scratch = ScratchDirectory.in(parent, store)) {
                        String directory = scratch.path().toString();
                        new ChildJvm(
                                        LargePages.with("-Xmx1g", "-Djava.io.tmpdir=" + directory),
                                        TransactionsWorker.class,
                                        List.of(suite.name(), store, directory, seconds, keys))
                                .run(measured, TIMEOUT_SECONDS);
                    }
                    measured.metrics().forEach((row, value) -> table.add(row, store, value));
                }
            }
        }
        System.out.print(table.markdown(caption));
    }
}
