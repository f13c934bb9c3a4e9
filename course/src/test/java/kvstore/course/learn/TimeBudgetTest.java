package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
    @Test
    void timeCountsFromTheFirstQuery() {
        AtomicLong clock = new AtomicLong();
        TimeBudget budget = new TimeBudget(Duration.ofNanos(10), clock::get);

        clock.set(100);
        assertThat(budget.getAsBoolean()).isFalse();
        clock.set(110);
        assertThat(budget.getAsBoolean()).isTrue();
    }
}
