package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class StallDetectorTest {
    @Test
    void stalledSenderIsAbortedOnlyAfterAFailover() {
        AtomicInteger checks = new AtomicInteger();
        CompletableFuture<Integer> abortedAtCheck = new CompletableFuture<>();

        try (StallDetector detector = StallDetector.start(
                Duration.ofMillis(1),
                () -> checks.incrementAndGet() == 3,
                () -> abortedAtCheck.complete(checks.get()))) {
            assertThat(detector.await(abortedAtCheck::join)).isEqualTo(3);
            assertThat(detector.hasStalled()).isTrue();
        }
    }
}
