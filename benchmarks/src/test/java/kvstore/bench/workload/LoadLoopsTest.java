package kvstore.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LoadLoopsTest {
    private final IOException refusal = new IOException("refused");

    @Test
    void failedRequestEndsAClosedLoop() {
        assertThatThrownBy(
                        () -> ClosedLoop.rate(4, Duration.ofMinutes(1), () -> CompletableFuture.failedFuture(refusal)))
                .hasCause(refusal);
    }

    @Test
    void failedRequestEndsASteadyLoad() {
        assertThatThrownBy(() ->
                        SteadyLoad.p99Millis(100, Duration.ofMinutes(1), () -> CompletableFuture.failedFuture(refusal)))
                .hasCause(refusal);
    }

    @Test
    void steadyLoadSendsItsRateTimesItsDuration() throws InterruptedException {
        AtomicInteger sent = new AtomicInteger();

        double p99 = SteadyLoad.p99Millis(
                100_000, Duration.ofMillis(2), () -> CompletableFuture.completedFuture(sent.incrementAndGet()));

        assertThat(sent).hasValue(200);
        assertThat(p99).isPositive();
    }

    @Test
    void percentileWaitsForARequestThatOutlastsItsInterval() {
        CompletableFuture<?> first = new CompletableFuture<>();
        long from = System.nanoTime();
        try (SteadyLoad load = SteadyLoad.start(1_000, number -> {
            if (number == 50) {
                first.completeExceptionally(refusal);
            }
            return number == 0 ? first : CompletableFuture.completedFuture(number);
        })) {
            assertThatThrownBy(() -> load.p99Millis(number -> true, from, System.nanoTime() + 1))
                    .hasCause(refusal);
        }
    }
}
