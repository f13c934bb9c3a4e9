package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;

/** The leader's next entry is 100, and the follower has acknowledged entry 50. */
class RejectionTest {
    private static final long HEARTBEAT = RaftLog.INVALID_LOG_INDEX;

    @Test
    void leaderFirstGoesBackOnlyToWhatTheFollowerHasAcknowledged() {
        assertThat(nextIndex(80, 70)).isEqualTo(70);
        assertThat(nextIndex(80, 40)).isEqualTo(51);
    }

    @Test
    void leaderKeepsGoingBackIfAcknowledgedEntriesAreLost() {
        assertThat(nextIndex(HEARTBEAT, 40)).isEqualTo(40);
        assertThat(nextIndex(51, 40)).isEqualTo(40);
        assertThat(nextIndex(40, 39)).isEqualTo(39);
    }

    @Test
    void rejectedRequestIsNotRepeatedUnlessItStartsTheLog() {
        assertThat(nextIndex(80, 80)).isEqualTo(79);
        assertThat(nextIndex(0, 0)).isZero();
    }

    @Test
    void followerWithALongerLogCannotMoveTheLeaderBeyondItsOwn() {
        assertThat(nextIndex(HEARTBEAT, 130)).isEqualTo(100);
    }

    private static long nextIndex(long firstSent, long requested) {
        return new Rejection(firstSent, requested).nextIndex(50, 100);
    }
}
