package kvstore.cluster.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.link.NetworkThread;
import kvstore.net.store.LatencyAverage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InlineReadsTest {
    private final LatencyAverage latency = new LatencyAverage();
    private final List<Runnable> pool = new ArrayList<>();
    private final List<Runnable> networkThread = new ArrayList<>();
    private final Executor reads = new InlineReads(latency, pool::add).preferring(networkThread::add);
    private final AtomicInteger completed = new AtomicInteger();

    @BeforeEach
    void recordFastReads() {
        while (!latency.isQuick()) {
            latency.done(System.nanoTime());
        }
    }

    @Test
    void fastReadStaysOnTheNetworkThread() {
        reads.execute(completed::incrementAndGet);
        networkThread.forEach(Runnable::run);

        assertThat(completed).hasValue(1);
        assertThat(pool).isEmpty();
    }

    @Test
    void restOfABatchMovesToThePoolAfterASlowRead() {
        List<Integer> read = new ArrayList<>();
        Executor loop = NetworkThread.ofForwarding().next();
        Runnable batch = () -> new InlineReads(latency, pool::add).runAll(List.of(1, 2, 3), key -> {
            read.add(key);
            latency.done(System.nanoTime() - Duration.ofSeconds(1).toNanos());
        });
        CompletableFuture.runAsync(batch, loop).thenRunAsync(() -> {}, loop).join();
        assertThat(read).containsExactly(1);

        pool.forEach(Runnable::run);
        assertThat(read).containsExactly(1, 2, 3);
    }

    @Test
    void batchNeverRunsOnTheApplyThread() {
        new InlineReads(latency, pool::add).runAll(List.of(1), completed::addAndGet);
        assertThat(completed).hasValue(0);

        pool.forEach(Runnable::run);
        assertThat(completed).hasValue(1);
    }

    @Test
    void readThatIsQueuedAfterASlowOneMovesToThePool() {
        reads.execute(completed::incrementAndGet);
        latency.done(System.nanoTime() - Duration.ofSeconds(1).toNanos());
        networkThread.forEach(Runnable::run);
        assertThat(completed).hasValue(0);

        pool.forEach(Runnable::run);
        assertThat(completed).hasValue(1);
    }
}
