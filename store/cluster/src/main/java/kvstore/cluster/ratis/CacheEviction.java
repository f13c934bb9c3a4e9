package kvstore.cluster.ratis;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.AwaitToRun;

/** Works around two defects in the eviction of log segments from Ratis' cache. */
final class CacheEviction {
    private static final long[] NO_FOLLOWERS = {};

    private CacheEviction() {}

    /**
     * Evicts the applied segments that end at or before an index, even if a follower has yet to receive them. Ratis
     * evicts at most one such segment whenever it adds one, and sometimes none. A leader that retains its log for a
     * follower would therefore run out of heap.
     *
     * @param index the last entry of a segment whose file is closed
     */
    static void evictUpTo(long index, RaftServer.Division member) throws IOException {
        RaftLogBase log = (RaftLogBase) member.getRaftLog();
        AutoCloseableLock lock = log.writeLock();
        try (lock) {
            long applied = member.getInfo().getLastAppliedIndex();
            PrivateMethod.EVICT_CACHE.call(PrivateField.CACHE.of(log), NO_FOLLOWERS, index, applied);
        }
    }

    /**
     * Returns an idempotent action that stops the eviction thread. Run it before the log closes, without the log's lock.
     * Ratis joins that thread while holding the lock. If the thread has just woken up, it waits for the same lock, and
     * the node never exits.
     */
    static Runnable stopperOf(RaftLog log) {
        return ((AwaitToRun) PrivateField.CACHE_EVICTION.of(log))::close;
    }
}
