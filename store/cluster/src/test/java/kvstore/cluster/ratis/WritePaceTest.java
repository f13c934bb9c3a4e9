package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WritePaceTest {
    private long now;
    private final WritePace pace = new WritePace(Duration.ofNanos(5), () -> now);

    private void waitFor(long nanos, boolean entriesArrive) {
        pace.observe(false);
        now += nanos;
        pace.observe(entriesArrive);
    }

    @Test
    void entryAfterALongPauseIsSparseEvenIfAHeartbeatDividesThePause() {
        waitFor(4, false);
        waitFor(4, true);

        assertThat(pace.isSparse()).isTrue();
    }

    @Test
    void entryAfterAShortPauseIsNotSparse() {
        waitFor(100, true);
        waitFor(4, true);

        assertThat(pace.isSparse()).isFalse();
    }

    @Test
    void slowResponseIsNoPause() {
        waitFor(100, true);
        now += 100;
        pace.observe(true);

        assertThat(pace.isSparse()).isFalse();
    }
}
