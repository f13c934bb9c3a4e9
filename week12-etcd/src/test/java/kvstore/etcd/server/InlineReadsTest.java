package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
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
    void readThatIsQueuedAfterASlowOneMovesToThePool() {
        reads.execute(completed::incrementAndGet);
        latency.done(System.nanoTime() - Duration.ofSeconds(1).toNanos());
        networkThread.forEach(Runnable::run);
        assertThat(completed).hasValue(0);

        pool.forEach(Runnable::run);
        assertThat(completed).hasValue(1);
    }
}
