package kvstore.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LimitLogTest {
    @Test
    void eachKindOfWarningIsLoggedOnceAMinute() {
        List<String> lines = new ArrayList<>();
        AtomicLong seconds = new AtomicLong();
        LimitLog log = new LimitLog(lines::add, () -> TimeUnit.SECONDS.toNanos(seconds.get()));

        while (seconds.incrementAndGet() < 100) {
            log.warn("slow at {}", seconds);
            log.warn("full at {}", seconds);
        }

        assertThat(lines).containsExactly("slow at 1", "full at 1", "slow at 61", "full at 61");
    }
}
