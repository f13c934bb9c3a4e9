package kvstore.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;

class TailLatencyTest {
    private static final long MILLISECOND = 1_000_000;

    private final TailLatency latency = new TailLatency(0);

    @Test
    void waitingForTheRateLimitIsNoLatency() {
        latency.record(99 * MILLISECOND, 100 * MILLISECOND);

        assertThat(latency.millisAt(100)).isCloseTo(1, withinPercentage(1));
        assertThat(latency.perSecond()).isEqualTo(10);
    }

    @Test
    void pauseCountsOnceAlthoughItDelaysSeveralOperations() {
        for (int i = 1; i <= 10; i++) {
            latency.record(i * MILLISECOND, 51 * MILLISECOND + i);
        }

        assertThat(latency.slowOperations()).isEqualTo(1);
        assertThat(latency.millisAt(100)).isCloseTo(50, withinPercentage(1));
    }
}
