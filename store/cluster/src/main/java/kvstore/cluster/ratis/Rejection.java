package kvstore.cluster.ratis;

import org.apache.ratis.server.raftlog.RaftLog;

/**
 * A follower's rejection of an AppendEntries request, and where the leader continues after it.
 *
 * @param firstSent the request's first entry, or {@link RaftLog#INVALID_LOG_INDEX} for a heartbeat
 * @param requested the entry that the follower asks for
 */
record Rejection(long firstSent, long requested) {

    /** @param endOfLog the index of the leader's next entry */
    long nextIndex(long matchIndex, long endOfLog) {
        // Skip what the follower has acknowledged, but only once: a corrupt log may have lost it.
        long next = firstSent > matchIndex + 1 ? Math.max(requested, matchIndex + 1) : requested;
        if (next == firstSent && next > RaftLog.LEAST_VALID_LOG_INDEX) {
            next--; // the same request would be rejected again
        }
        // While it fetches a snapshot, a former leader names the end of its own log.
        // Beyond ours, a heartbeat would name no previous entry, and would never be rejected.
        return Math.min(next, endOfLog);
    }
}
