package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MomentTest {
    private static final Moment BEGIN = new Moment(5_000_000_000L, 1_000_000);

    @Test
    void theTimeInWhichTheMachineSleptCounts() {
        assertThat(BEGIN.nanosUntil(later(Duration.ofSeconds(1), Duration.ofHours(3))))
                .isEqualTo(Duration.ofHours(3).toNanos());
    }

    @Test
    void aWallClockThatIsSetBackChangesNothing() {
        assertThat(BEGIN.nanosUntil(later(Duration.ofSeconds(7), Duration.ofHours(-3))))
                .isEqualTo(Duration.ofSeconds(7).toNanos());
    }

    private static Moment later(Duration awake, Duration byTheWall) {
        return new Moment(BEGIN.nanos() + awake.toNanos(), BEGIN.wallMillis() + byTheWall.toMillis());
    }
}
