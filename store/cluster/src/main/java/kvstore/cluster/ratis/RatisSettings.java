package kvstore.cluster.ratis;

import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import kvstore.base.MemoryPlan;
import kvstore.cluster.contacts.ClusterTiming;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The Ratis configuration. A comment gives the reason for each value that differs from the default. */
final class RatisSettings {
    /**
     * The size of a log segment. Only whole segments are purged, and never the newest. Ratis keeps the newest segment
     * in memory and caches as much again of older ones, so a node with replicas of nine groups needs up to eighteen
     * times this size. A heap below 800 MiB therefore gets smaller segments.
     */
    static final long SEGMENT_BYTES = MemoryPlan.OF_PROCESS.logSegmentBytes();

    /**
     * Preallocation step. Kept small, because appends wait while the zeros are written and many groups may start
     * together.
     */
    private static final String PREALLOCATED = "2MB";

    /**
     * Size of each group's off-heap write buffer. It must hold Ratis' largest entry plus 8 bytes; the default is twice
     * that.
     */
    private static final long WRITE_BUFFER_BYTES = (4 << 20) + 8;

    private static final String LOGS = "log";

    private static final long FIRST_TURN_MILLIS = 50;
    private static final long TURN_MILLIS = 350;

    private RatisSettings() {}

    /**
     * Returns the configuration of a member.
     *
     * @param directory the root of all its files; Ratis' own default is {@code /tmp}
     * @param turn the member's 0-based position in the staggered first election
     */
    static RaftProperties of(Path directory, int turn, ClusterTiming timing) {
        RaftProperties settings = new RaftProperties();
        settings.set(
                RaftServerConfigKeys.STORAGE_DIR_KEY, directory.resolve(LOGS).toString());
        settings.set(
                RaftServerConfigKeys.REMOVED_GROUPS_DIR_KEY,
                directory.resolve("removed").toString());
        RaftConfigKeys.Rpc.setType(settings, new TransportType());
        log(settings);
        elections(settings, turn, timing);
        return settings;
    }

    /** Returns the directory of a member's log, which does not exist before the first start. */
    static Path logOf(Path directory, UUID group) {
        return directory.resolve(LOGS).resolve(group.toString()).resolve(RaftStorageDirectory.CURRENT_DIR_NAME);
    }

    private static void log(RaftProperties settings) {
        // Log metadata would add an entry per commit and halve single-writer throughput. After a restart, the leader
        // supplies the commit index.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(settings, false);
        // Appends are already serialized, so they need not pass through two more threads to stay ordered. With this
        // option, Ratis would also acknowledge entries it lacks when a leader resends a message with additional
        // entries.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(settings, false);
        RaftServerConfigKeys.Log.setSegmentSizeMax(settings, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setPreallocatedSize(settings, SizeInBytes.valueOf(PREALLOCATED));
        RaftServerConfigKeys.Log.setWriteBufferSize(settings, SizeInBytes.valueOf(WRITE_BUFFER_BYTES));
        // Entries stay in memory until they are applied; those that a slow follower needs are reread from disk.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(settings, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(settings, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setPurgeGap(settings, 1);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(settings, false);
        // The group's store deduplicates writes. By default this cache would hold every entry for a minute.
        RaftServerConfigKeys.RetryCache.setExpiryTime(settings, millis(1_000));
    }

    private static void elections(RaftProperties settings, int turn, ClusterTiming timing) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(
                settings, millis(timing.electionTimeout().toMillis()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                settings, millis(timing.maxElectionTimeout().toMillis()));
        // Stagger the first election timeouts, so that members that start together do not split the vote.
        setFirstElection(settings, turnMillis(turn), turnMillis(turn) + FIRST_TURN_MILLIS);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                settings, millis(timing.failoverTimeout().toMillis()));
        // Survive long process pauses. By default Ratis shuts down after a pause of a minute.
        RaftServerConfigKeys.setCloseThreshold(settings, TimeDuration.valueOf(365, TimeUnit.DAYS));
    }

    /** Returns the member's first election timeout. */
    private static long turnMillis(int turn) {
        return FIRST_TURN_MILLIS + turn * TURN_MILLIS;
    }

    /**
     * Returns when to call {@link #waitForVotes}: at a time when the member is waiting for its first election timeout.
     */
    static long waitsForTurnMillis(int turn) {
        return turnMillis(turn) / 2;
    }

    /**
     * Extends the time that a candidate waits for votes. Ratis reuses the first election timeout for this, which is too
     * short on a busy machine and would make the member restart its election again and again.
     *
     * @param settings the configuration of a running member; Ratis rereads it each time
     */
    static void waitForVotes(RaftProperties settings, ClusterTiming timing) {
        long most = RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(settings).toLong(TimeUnit.MILLISECONDS);
        setFirstElection(
                settings,
                timing.electionTimeout().toMillis(),
                Math.max(most, timing.maxElectionTimeout().toMillis()));
    }

    /**
     * Sets the maximum first; it must never decrease while the member runs. Ratis may read the minimum and then the
     * maximum at any moment. If it sees them inverted, its thread dies and the member never starts an election.
     */
    private static void setFirstElection(RaftProperties settings, long min, long max) {
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(settings, millis(max));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(settings, millis(min));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
