package kvstore.cluster.contacts;

import static kvstore.cluster.contacts.TimingOption.APPEND_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.CLEANUP_DELAY;
import static kvstore.cluster.contacts.TimingOption.WARM_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTimingTest {
    @Test
    void defaultsAreThoseOfEarlierReleases() {
        assertThat(ClusterTiming.DEFAULT.electionTimeout()).hasMillis(700);
        assertThat(ClusterTiming.DEFAULT.maxElectionTimeout()).hasSeconds(1);
        assertThat(derivedMillis(ClusterTiming.DEFAULT)).containsExactly(500L, 1_000L, 2_000L, 3_000L, 3_000L, 10_000L);
    }

    @Test
    void derivedTimeoutsGrowWithTheElectionTimeout() {
        assertThat(derivedMillis(withElectionTimeout(3_500)))
                .containsExactly(2_500L, 5_000L, 6_000L, 7_000L, 15_000L, 22_000L);
    }

    @Test
    void derivedTimeoutsNeverFallBelowTheirDefaults() {
        assertThat(derivedMillis(withElectionTimeout(500)))
                .isEqualTo(derivedMillis(ClusterTiming.DEFAULT).toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 499, 5_001})
    void electionTimeoutOutOfRangeIsRejected(long millis) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> withElectionTimeout(millis))
                .withMessage("the election timeout must be between 500ms and 5s, not " + millis + "ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT-1S", "PT0S", "PT0.0009S", "PT25H"})
    void optionOutOfRangeIsRejectedByName(Duration value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterTiming.DEFAULT.with(WARM_UP, value))
                .withMessageStartingWith("WARM_UP must be between 1ms and 24h");
    }

    @Test
    void eachChangeKeepsTheOtherValues() {
        ClusterTiming timing = ClusterTiming.DEFAULT
                .with(WARM_UP, Duration.ofSeconds(1))
                .withElectionTimeout(Duration.ofSeconds(2))
                .with(CLEANUP_DELAY, Duration.ofSeconds(3));

        assertThat(timing.get(WARM_UP)).hasSeconds(1);
        assertThat(timing.electionTimeout()).hasSeconds(2);
        assertThat(timing.get(CLEANUP_DELAY)).hasSeconds(3);
        assertThat(timing.get(APPEND_TIMEOUT)).hasSeconds(30);
    }

    private static ClusterTiming withElectionTimeout(long millis) {
        return ClusterTiming.DEFAULT.withElectionTimeout(Duration.ofMillis(millis));
    }

    private static Stream<Long> derivedMillis(ClusterTiming timing) {
        return Stream.of(
                        timing.connectTimeout(),
                        timing.responseTimeout(),
                        timing.recentContact(),
                        timing.unreachableTimeout(),
                        timing.failoverTimeout(),
                        timing.redisTimeout())
                .map(Duration::toMillis);
    }
}
