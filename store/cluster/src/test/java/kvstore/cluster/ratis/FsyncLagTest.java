package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.health.LeaderRule;
import org.junit.jupiter.api.Test;

class FsyncLagTest {
    private static final long TOLERANCE_SECONDS =
            LeaderRule.resignationDelay(ClusterTiming.DEFAULT).toSeconds();

    private final AtomicLong nanos = new AtomicLong();
    private final FsyncLag lag = new FsyncLag(ClusterTiming.DEFAULT, nanos::get);

    @Test
    void leaderThatStaysBehindAFastFollowerHasStalled() {
        assertThat(isExcessiveAt(0, 1, 2)).isFalse();
        assertThat(isExcessiveAt(TOLERANCE_SECONDS, 1, 2)).isFalse();
        assertThat(isExcessiveAt(TOLERANCE_SECONDS + 1, 1, 2)).isTrue();
    }

    @Test
    void leaderThatAdvancesHasNotStalled() {
        assertThat(isExcessiveAt(0, 1, 9)).isFalse();
        assertThat(isExcessiveAt(60, 2, 9)).isFalse();
    }

    @Test
    void idleTimeDoesNotCount() {
        assertThat(isExcessiveAt(0, 1, 1)).isFalse();
        assertThat(isExcessiveAt(60, 1, 2)).isFalse();
    }

    @Test
    void slowFollowerRaisesTheTolerance() {
        long appendSeconds = 5;
        long raised = TOLERANCE_SECONDS + 4 * appendSeconds; // the leader may take as long as four such appends
        lag.followerAppendedIn(TimeUnit.SECONDS.toNanos(appendSeconds));

        assertThat(isExcessiveAt(0, 1, 2)).isFalse();
        assertThat(isExcessiveAt(raised, 1, 2)).isFalse();
        assertThat(isExcessiveAt(raised + 1, 1, 2)).isTrue();
    }

    private boolean isExcessiveAt(long second, long leaderIndex, long followerIndex) {
        nanos.set(TimeUnit.SECONDS.toNanos(second));
        lag.update(leaderIndex, followerIndex);
        return lag.isExcessive();
    }
}
