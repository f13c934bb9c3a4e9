package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.ClusterTiming;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogRetentionTest {
    /** One MiB, unless a small heap makes the segments smaller. */
    private static final long UNIT_BYTES = RatisSettings.SEGMENT_BYTES / 4;

    @ParameterizedTest
    @CsvSource({"129, 0, true", "100, 4, false", "100, 6, true", "31, 600, false"})
    void aLogIsTooLongAtItsLimitOrIfItIsLongAndOld(long units, long minutes, boolean tooLong) {
        assertThat(LogRetention.isTooLong(
                        units * UNIT_BYTES, 128 * UNIT_BYTES, TimeUnit.MINUTES.toNanos(minutes), ClusterTiming.DEFAULT))
                .isEqualTo(tooLong);
    }
}
