package kvstore.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OperationTimerTest {
    @Test
    void aWriterThatIsHeldBackTakesItsTime() throws Exception {
        OperationTimer.Outcome written = new OperationTimer(WorkloadLoops.NO_LIMIT)
                .run(504, new RateLimiter(10_000), i -> {})
                .outcome();

        assertThat(written.operations()).isEqualTo(504);
        assertThat(written.seconds())
                .as("up to the last eight, which come together")
                .isGreaterThanOrEqualTo(0.0496);
    }

    @Test
    void threadsThatTakeTurnsAreNoFasterThanTheStore() throws Exception {
        AtomicLong clock = new AtomicLong();
        List<OperationTimer> timers = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            timers.add(new OperationTimer(WorkloadLoops.NO_LIMIT, 1, clock::get)
                    .run(250, i -> clock.addAndGet(1_000_000)));
        }

        assertThat(OperationTimer.together(timers).perSecond()).isEqualTo(1_000);
    }
}
