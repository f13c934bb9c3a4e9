package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.contacts.ClusterTiming;
import org.junit.jupiter.api.Test;

class FsyncLagTest {
    private final AtomicLong nanos = new AtomicLong();
    private final FsyncLag lag = new FsyncLag(ClusterTiming.DEFAULT, nanos::get);

    @Test
    void leaderThatStaysBehindAFastFollowerHasStalled() {
        assertThat(isExcessiveAt(0, 1, 2)).isFalse();
        assertThat(isExcessiveAt(6, 1, 2)).isFalse();
        assertThat(isExcessiveAt(7, 1, 2)).isTrue();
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
        lag.followerAppendedIn(TimeUnit.SECONDS.toNanos(5));

        assertThat(isExcessiveAt(0, 1, 2)).isFalse();
        assertThat(isExcessiveAt(26, 1, 2)).isFalse();
        assertThat(isExcessiveAt(27, 1, 2)).isTrue();
    }

    private boolean isExcessiveAt(int second, long leaderIndex, long followerIndex) {
        nanos.set(TimeUnit.SECONDS.toNanos(second));
        lag.update(leaderIndex, followerIndex);
        return lag.isExcessive();
    }
}
