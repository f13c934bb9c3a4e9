package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.repeat.GateTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Progress and wasted work when writes across shards compete for the same keys. */
class ContentionTest {
    private static final int CLIENTS = 60;
    private static final List<Change> FLUSH = ClearWrite.create().getChangesList();

    /** An uncontended batch of three shards sends two prepares. The first key of each order selects the coordinator. */
    @ParameterizedTest
    @CsvSource({"abc, 2", "abc bca cab, 10"})
    @GateTest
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
                    .mapToObj(i -> new ShardClient(cluster, run).write(List.of(), run.puts(orders[i % orders.length])))
                    .toArray(CompletableFuture<?>[]::new));
            cluster.simulation().runUntil(all::isDone);

            assertThat(all).isCompleted();
            assertThat(prepares).hasValueLessThanOrEqualTo(maxPrepares * CLIENTS);
        }
    }

    @Test
    void overlappingReadLocksDoNotStarveAPlainWrite() throws IOException {
        try (ShardedCluster cluster = new ShardedCluster(Setting.seed(), new Coverage())) {
            cluster.network()
                    .follow((call, shard) -> call == Call.PREPARE ? Delivery.slowResponse(200) : Delivery.PROMPT);
            ShardedRun run = new ShardedRun(cluster);
            ByteString setting = run.keys("b").get(0);
            for (int millis = 0; millis < 4_000; millis += 50) {
                ShardedRun own = new ShardedRun(cluster);
                ByteString account = own.keys("a").get(0);
                own.at(
                        millis,
                        client -> client.write(
                                List.of(client.unchanged(account), client.unchanged(setting)), own.puts("a")));
            }
            AtomicBoolean written = new AtomicBoolean();
            run.at(500, client -> client.write(List.of(), run.puts("b")).thenRun(() -> written.set(true)));
            long start = cluster.simulation().now();

            cluster.simulation().runUntil(written::get);

            assertThat(Duration.ofNanos(cluster.simulation().now() - start))
                    .as("simulated time until the put; the readers continue for 4 seconds")
                    .isLessThan(Duration.ofSeconds(2));
        }
    }

    /** Each set of hot keys has writers across shards and a plain writer, so some write always waits for a lock. */
    @Test
    void contendedKeysDoNotStarveAFlush() throws IOException {
        try (ShardedCluster cluster = new ShardedCluster(Setting.seed(), new Coverage())) {
            cluster.network()
                    .follow((call, shard) -> call == Call.PREPARE ? Delivery.slowResponse(100) : Delivery.PROMPT);
            for (int set = 0; set < 4; set++) {
                ShardedRun run = new ShardedRun(cluster);
                for (String keys : List.of("abc", "bca", "cab", "b", "c")) {
                    repeat(cluster, run, run.puts(keys));
                }
            }
            cluster.simulation().runFor(500);

            LoopingClient flusher = repeat(cluster, new ShardedRun(cluster), FLUSH);

            assertThat(cluster.simulation().reachesWithin(3_000, () -> flusher.successes() >= 3))
                    .as("three flushes within 3 simulated seconds; %s", flusher)
                    .isTrue();
        }
    }

    @Test
    void successiveFlushesDoNotStarveAPlainWrite() throws IOException {
        try (ShardedCluster cluster = new ShardedCluster(Setting.seed(), new Coverage())) {
            cluster.network()
                    .follow((call, shard) -> call == Call.PREPARE ? Delivery.slowResponse(200) : Delivery.PROMPT);
            ShardedRun run = new ShardedRun(cluster);
            IntStream.range(0, 3).forEach(i -> repeat(cluster, run, FLUSH));
            cluster.simulation().runFor(100);

            LoopingClient writer = repeat(cluster, run, run.puts("b"));

            assertThat(cluster.simulation().reachesWithin(3_000, () -> writer.successes() >= 8))
                    .as("eight puts within 3 simulated seconds; %s", writer)
                    .isTrue();
        }
    }

    private static LoopingClient repeat(ShardedCluster cluster, ShardedRun run, List<Change> changes) {
        return new LoopingClient(
                "writer", new ShardClient(cluster, run), 20, client -> client.write(List.of(), changes));
    }
}
