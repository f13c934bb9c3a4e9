package kvstore.cluster.ratis;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a member install a snapshot that it has fetched. Ratis does so only when the leader repeats its snapshot
 * notification. If that leader is gone, the next one may have no reason to send any, and the member would reject its
 * entries forever. This class therefore replays the notification on behalf of the current leader.
 *
 * @param firstInLog the first log entry of the leader that sent the original notification
 */
record SnapshotReoffer(RaftGroupId group, TermIndex firstInLog) {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReoffer.class);

    /** Replays the notification. Does nothing while there is no leader; the caller must then retry. */
    void to(RaftServer server) {
        try {
            RaftServer.Division member = server.getDivision(group);
            long term;
            RaftPeerId leader;
            synchronized (member) { // read the term and its leader atomically
                term = member.getInfo().getCurrentTerm();
                leader = member.getInfo().getLeaderId();
            }
            if (leader != null && !leader.equals(server.getId())) {
                var _ = Transport.of(member).entries().take(offer(leader, term, server.getId()));
            }
        } catch (IOException | RuntimeException e) { // already installed, or the leader is changing
            LOG.debug("the snapshot offer was not accepted", e);
        }
    }

    private InstallSnapshotRequestProto offer(RaftPeerId leader, long term, RaftPeerId self) {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.toByteString())
                        .setReplyId(self.toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .setLeaderTerm(term)
                .setNotification(NotificationProto.newBuilder().setFirstAvailableTermIndex(firstInLog.toProto()))
                .build();
    }
}
