package kvstore.cluster.ratis;

import java.time.Duration;
import java.util.function.LongSupplier;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.health.LeaderRule;
import kvstore.cluster.health.StallClock;

/**
 * Detects that the leader's disk has stalled, by comparing it with one follower's. Ratis commits nothing that the leader
 * has not fsynced itself, even if all followers have.
 *
 * <p><b>Threads.</b> Confined to the sender's thread, except for {@link #isExcessive}.
 */
final class FsyncLag {
    /** The leader may need more fsyncs than the follower, as when it starts a new log segment. */
    private static final int TOLERATED_APPENDS = 4;

    private final StallClock lag;
    private final Duration minTolerance;
    private long appendNanos;
    private volatile boolean excessive;

    FsyncLag(ClusterTiming timing, LongSupplier nanoTime) {
        this.lag = new StallClock(nanoTime);
        this.minTolerance = LeaderRule.resignationDelay(timing);
    }

    /** Records how long the follower needed to store entries. A follower with a slow disk would be no better leader. */
    void followerAppendedIn(long nanos) {
        appendNanos = nanos;
    }

    /** Compares the last entries that the two have fsynced. */
    void update(long leaderIndex, long followerIndex) {
        excessive = lag.observe(leaderIndex, followerIndex > leaderIndex).toNanos()
                > minTolerance.toNanos() + TOLERATED_APPENDS * appendNanos;
    }

    boolean isExcessive() {
        return excessive;
    }
}
