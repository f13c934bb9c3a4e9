package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LogClockTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private final LogClock clock = new LogClock(nanos::get);

    @Test
    @DisplayName("Rule 9: a group's clock resumes from the time in its log")
    void clockResumesFromTheLog() {
        clock.advanceFrom(7_000, 1);
        pass(300);

        assertThat(clock.advanceFrom(7_000, 1)).isEqualTo(7_300);
    }

    @Test
    @DisplayName("Rule 9: time without a leader does not count")
    void anotherTermBeginsWithWhatTheLogHas() {
        clock.advanceFrom(0, 1);
        pass(500);
        clock.advanceFrom(0, 1);

        assertThat(clock.advanceFrom(100, 3)).isEqualTo(100);
    }

    @Test
    @DisplayName("Rule 9: time in which the leader was stopped does not count")
    void aLongPauseIsLeftOut() {
        clock.advanceFrom(0, 1);
        pass(60_000);

        assertThat(clock.advanceFrom(0, 1)).isEqualTo(1_000);
    }

    @Test
    void frequentReadsLoseNoTime() {
        clock.advanceFrom(0, 1);
        for (int i = 0; i < 10_000; i++) {
            nanos.addAndGet(TimeUnit.MICROSECONDS.toNanos(100));
            clock.advanceFrom(0, 1);
        }

        assertThat(clock.advanceFrom(0, 1)).isEqualTo(1_000);
    }

    private void pass(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
