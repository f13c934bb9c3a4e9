package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.ClusterTiming;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogRetentionTest {
    @ParameterizedTest
    @CsvSource({"129, 0, true", "100, 4, false", "100, 6, true", "31, 600, false"})
    void aLogIsTooLongAtItsLimitOrIfItIsLongAndOld(long megabytes, long minutes, boolean tooLong) {
        assertThat(LogRetention.isTooLong(
                        megabytes << 20, 128 << 20, TimeUnit.MINUTES.toNanos(minutes), ClusterTiming.DEFAULT))
                .isEqualTo(tooLong);
    }
}
