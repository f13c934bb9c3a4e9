package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import kvstore.bench.report.RatioTable;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.Transfers;
import kvstore.cluster.scatter.SlotMap;

/** Measures what transactions and snapshots across shards cost. */
final class CrossShardCosts {
    private static final int ACCOUNTS = 100_000;
    private static final int IN_FLIGHT = 64;
    private static final int WARM_UP_ROUNDS = 6;

    private static final String MEASURED = "across shards";
    private static final String BASELINE = "baseline";
    private static final String TRANSFERS = "transfers/s between two shards; baseline: within one";
    private static final String PUTS = "puts/s beside one snapshot a second; baseline: without";

    private final OurCluster cluster;
    private final int seconds;
    private final List<Double> snapshotMillis = new ArrayList<>();

    private CrossShardCosts(OurCluster cluster, int seconds) {
        this.cluster = cluster;
        this.seconds = seconds;
    }

    /** Measures a sharded cluster, and returns the table. Any keys in the cluster must be among the accounts' keys. */
    static String measure(OurCluster cluster, int rounds, int seconds, String caption)
            throws IOException, InterruptedException, ExecutionException {
        CrossShardCosts benchmark = new CrossShardCosts(cluster, seconds);
        RatioTable table = new RatioTable(MEASURED, BASELINE);
        benchmark.measureTransfers(cluster.shards(), rounds, table);
        benchmark.measurePuts(rounds, table);
        return table.markdown(String.format(
                Locale.ROOT,
                "The median snapshot took %.0f ms. %s",
                Sample.median(benchmark.snapshotMillis, Double::doubleValue),
                caption));
    }

    private void measureTransfers(SlotMap shards, int rounds, RatioTable table) throws IOException {
        BiPredicate<byte[], byte[]> oneShard =
                (from, to) -> shards.groupOf(ByteString.copyFrom(from)).equals(shards.groupOf(ByteString.copyFrom(to)));
        Transfers transfers = Transfers.among(ACCOUNTS, cluster.bank());
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            double within = transfers.perSecond(IN_FLIGHT, seconds, oneShard);
            double across = transfers.perSecond(IN_FLIGHT, seconds, oneShard.negate());
            if (round >= 0) {
                table.add(TRANSFERS, BASELINE, within);
                table.add(TRANSFERS, MEASURED, across);
            }
        }
        transfers.verify();
    }

    private void measurePuts(int rounds, RatioTable table) throws InterruptedException, ExecutionException {
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            double alone = Measurement.putsPerSecond(cluster, IN_FLIGHT, seconds);
            FutureTask<List<Double>> snapshots = new FutureTask<>(this::takeSnapshots);
            new Thread(snapshots, "snapshots").start();
            double beside = Measurement.putsPerSecond(cluster, IN_FLIGHT, seconds);
            List<Double> millis = snapshots.get();
            if (round >= 0) {
                table.add(PUTS, BASELINE, alone);
                table.add(PUTS, MEASURED, beside);
                snapshotMillis.addAll(millis);
            }
        }
    }

    /** Starts one snapshot a second, and returns how long each took. */
    private List<Double> takeSnapshots() throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        long start = System.nanoTime();
        for (int second = 0; second < seconds; second++) {
            TimeUnit.NANOSECONDS.sleep(
                    start + TimeUnit.MILLISECONDS.toNanos(100 + 1_000L * second) - System.nanoTime());
            long begun = System.nanoTime();
            cluster.snapshot();
            millis.add((System.nanoTime() - begun) / 1e6);
        }
        return millis;
    }
}
