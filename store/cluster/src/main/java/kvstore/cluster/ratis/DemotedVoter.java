package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.Collection;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Keeps a member running after it has lost its vote. Ratis shuts down a candidate that is no voter, in its own
 * configuration or in the leader's. But that member may be a learner, an outgoing voter whose vote the next leader
 * needs, or a replica that is being added back. Only the node decides that a replica has been removed.
 */
final class DemotedVoter {

    private DemotedVoter() {}

    /** Pauses this member's elections while it is no voter. Ratis' public request works only after the member has joined. */
    static void update(RaftServer.Division member) throws IOException {
        boolean isVoter = contains(member.getRaftConf().getCurrentPeers(), member.getId());
        PrivateMethod.SET_LEADER_ELECTION_PAUSE.call(PrivateField.ROLE.of(member), !isVoter);
    }

    /** Removes the order to shut down from the response to a learner, which would take it as a sign of removal. */
    static RequestVoteReplyProto spare(RaftServer.Division member, RaftPeerId candidate, RequestVoteReplyProto reply) {
        boolean isLearner = contains(member.getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER), candidate);
        return isLearner ? withoutShutdown(reply) : reply;
    }

    static RequestVoteReplyProto withoutShutdown(RequestVoteReplyProto reply) {
        return reply.toBuilder().setShouldShutdown(false).build();
    }

    private static boolean contains(Collection<RaftPeer> peers, RaftPeerId id) {
        return peers.stream().anyMatch(peer -> peer.getId().equals(id));
    }
}
