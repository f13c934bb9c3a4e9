package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReclaimPaceTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final ReclaimPace pace = new ReclaimPace(0);

    @Test
    void compactionsThatFreeLittleTakeAboutATenthOfTheTime() {
        assertThat(busySecondsOfAnHour(1)).isBetween(360, 370);
    }

    @Test
    void compactionsThatFreeSpaceAreNotPaced() {
        assertThat(busySecondsOfAnHour(50)).isEqualTo(3_600);
    }

    private int busySecondsOfAnHour(int freedPercent) {
        int busy = 0;
        for (long now = 0; now < 3_600 * SECOND; now += SECOND) {
            if (pace.allows(now)) {
                pace.record(now, now + SECOND, 100, freedPercent);
                busy++;
            }
        }
        return busy;
    }
}
