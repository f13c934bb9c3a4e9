package kvstore.cluster.ratis;

import java.util.Collection;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Keeps an outgoing voter from having a newer log than the remaining voters. Ratis cannot elect an outgoing voter, and
 * the others could not get its vote, which they may need until the change is committed.
 *
 * <p>During a change, a member that has no vote in the new configuration therefore receives only entries that a majority
 * of the new voters has. Every quorum then includes an electable member with those entries. This prevents no commit,
 * because a commit needs that majority anyway.
 *
 * @param lastIndex the last entry that may be sent
 * @param configurationIndex the entry of the configuration on which the limit is based
 */
record SendLimit(long lastIndex, long configurationIndex) {

    /** @param all the group's running senders, which may include those of an earlier term */
    static SendLimit of(LogSender sender, Collection<LogSender> all) {
        RaftLog log = sender.getRaftLog();
        RaftConfiguration members = sender.getServer().getRaftConf();
        long lastIndex = log.getNextIndex() - 1;
        if (RatisMembership.isChanging(members, log)) {
            List<RaftPeerId> voters =
                    members.getCurrentPeers().stream().map(RaftPeer::getId).toList();
            if (!voters.contains(sender.getFollowerId())) {
                long[] stored = voters.stream()
                        .mapToLong(voter -> storedBy(voter, sender, all))
                        .sorted()
                        .toArray();
                lastIndex = stored[(stored.length - 1) / 2];
            }
        }
        return new SendLimit(lastIndex, members.getLogEntryIndex());
    }

    private static long storedBy(RaftPeerId voter, LogSender sender, Collection<LogSender> all) {
        if (voter.equals(sender.getServer().getId())) {
            return sender.getRaftLog().getFlushIndex();
        }
        return all.stream()
                .filter(other -> other.getLeaderState().equals(sender.getLeaderState())
                        && other.getFollowerId().equals(voter))
                .mapToLong(LogSender::matchIndex)
                .max()
                .orElse(RaftLog.INVALID_LOG_INDEX);
    }

    /** Returns whether an entry starts a change that this limit ignores. Ratis appends a configuration before adopting it. */
    boolean isOutdatedBy(LogEntryProto entry) {
        return entry.hasConfigurationEntry() && entry.getIndex() > configurationIndex;
    }
}
