package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.net.v1.Change;
import kvstore.repeat.Setting;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The work that batches across shards waste when all of them write the same keys. */
class ContentionTest {
    private static final int CLIENTS = 60;

    /** An uncontended batch of three shards sends two prepares. The first key of each order selects the coordinator. */
    @ParameterizedTest
    @CsvSource({"abc, 2", "abc bca cab, 10"})
    void preparesPerBatchAreBounded(String keyOrders, int maxPrepares) throws IOException {
        try (ShardedCluster cluster = new ShardedCluster(Setting.seed(), new Coverage())) {
            AtomicInteger prepares = new AtomicInteger();
            cluster.network().follow((call, shard) -> {
                prepares.addAndGet(call == Call.PREPARE ? 1 : 0);
                return Delivery.PROMPT;
            });
            ShardedRun run = new ShardedRun(cluster);
            String[] orders = keyOrders.split(" ", -1);

            CompletableFuture<Void> all = CompletableFuture.allOf(IntStream.range(0, CLIENTS)
                    .mapToObj(i -> new ShardClient(cluster, run).write(List.of(), puts(run, orders[i % orders.length])))
                    .toArray(CompletableFuture<?>[]::new));
            cluster.simulation().runUntil(all::isDone);

            assertThat(all).isCompleted();
            assertThat(prepares).hasValueLessThanOrEqualTo(maxPrepares * CLIENTS);
        }
    }

    private static List<Change> puts(ShardedRun run, String keys) {
        return run.keys(keys).stream().map(key -> Changes.put(key, "x", 0)).toList();
    }
}
