package kvstore.cluster.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import kvstore.cluster.health.StallClock;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/** Measures how long a member's log has made no progress. */
public final class LogStalls {
    private final RaftServer.Division division;
    private final RaftMetadata metadata;
    private final StallClock commitStall = new StallClock(System::nanoTime);
    private final StallClock entryStall = new StallClock(System::nanoTime);
    private final StallClock voteStall = new StallClock(System::nanoTime);

    LogStalls(RaftServer.Division division, RaftMetadata metadata) {
        this.division = division;
        this.metadata = metadata;
    }

    /** Returns how long this leader has committed nothing although entries wait; zero on a follower. Call periodically. */
    public Duration commitStall() {
        long committed = division.getRaftLog().getLastCommittedIndex();
        long last = Math.max(0, division.getRaftLog().getNextIndex() - 1);
        return commitStall.observe(committed, division.getInfo().isLeader() && last > committed);
    }

    /** Returns whether reachable followers that form a quorum by themselves have long been waiting for this leader's fsync. */
    public boolean isFsyncOutrun() {
        return Transport.of(division).orderOf(division.getMemberId().getGroupId()).running().stream()
                        .filter(LogSender::waitsForLeadersFsync)
                        .count()
                > division.getRaftConf().getCurrentPeers().size() / 2;
    }

    /** Returns how long this member has waited for its disk to store an entry or a vote. Call periodically. */
    public Duration fsyncStall() throws IOException {
        long flushed = division.getRaftLog().getFlushIndex();
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        Duration ofEntry = entryStall.observe(flushed, last != null && last.getIndex() > flushed);
        Duration ofVote = voteStall.observe(division.getInfo().getCurrentTerm(), metadata.isWritingVote());
        return Collections.max(List.of(ofEntry, ofVote));
    }
}
