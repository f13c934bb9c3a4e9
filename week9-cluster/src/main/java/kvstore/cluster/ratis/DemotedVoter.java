package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.Collection;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/**
 * Keeps a voter running after its demotion to a learner. Ratis leaves it in the follower role until it restarts, and
 * shuts it down as a removed member as soon as it starts an election. The same happens to an outgoing voter during
 * joint consensus, when the next leader may still need its vote.
 *
 * <p>Thread-safe.
 */
final class DemotedVoter {
    private final RaftServer server;

    // Guarded by this.
    private boolean paused;

    DemotedVoter(RaftServer server) {
        this.server = server;
    }

    /** Pauses this member's elections while it is demoted. Call after each AppendEntries request. */
    synchronized void update(RaftServer.Division member) throws IOException {
        RaftPeerId self = server.getId();
        boolean demoted = !member.getInfo().isListener() && (isLearner(self, member) || isOutgoing(self, member));
        if (demoted != paused && member.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING) {
            RaftGroupId group = member.getMemberId().getGroupId();
            Requests.check(server.leaderElectionManagement(
                    demoted
                            ? LeaderElectionManagementRequest.newPause(ClientId.randomId(), self, group, 0)
                            : LeaderElectionManagementRequest.newResume(ClientId.randomId(), self, group, 0)));
            paused = demoted;
        }
    }

    /** Removes the order to shut down from the response to a candidate that has not learned of its demotion yet. */
    RequestVoteReplyProto spare(RaftRpcRequestProto candidate, RequestVoteReplyProto reply) throws IOException {
        RaftServer.Division member = server.getDivision(ProtoUtils.toRaftGroupId(candidate.getRaftGroupId()));
        return reply.getShouldShutdown() && isLearner(RaftPeerId.valueOf(candidate.getRequestorId()), member)
                ? reply.toBuilder().setShouldShutdown(false).build()
                : reply;
    }

    private static boolean isOutgoing(RaftPeerId id, RaftServer.Division member) {
        RaftConfiguration voters = member.getRaftConf();
        return contains(voters.getPreviousPeers(), id) && !contains(voters.getCurrentPeers(), id);
    }

    /** During a membership change, the new configuration decides. */
    private static boolean isLearner(RaftPeerId id, RaftServer.Division member) {
        return contains(member.getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER), id);
    }

    private static boolean contains(Collection<RaftPeer> peers, RaftPeerId id) {
        return peers.stream().anyMatch(peer -> peer.getId().equals(id));
    }
}
