package kvstore.cluster.ratis;

import java.util.Collection;
import java.util.List;
import kvstore.consensus.Peer;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;

/** Converts between {@link Peer} and Ratis' peer types. */
final class RatisPeers {
    private RatisPeers() {}

    /** @param priority the same for all members, so that none is preferred as leader */
    static RaftPeer of(Peer member, int priority) {
        return RaftPeer.newBuilder()
                .setPriority(priority)
                .setId(member.id())
                .setAddress(member.address())
                .setClientAddress(member.clientAddress())
                .build();
    }

    /** Returns a peer that starts as a learner, which Ratis calls a listener. */
    static RaftPeer learner(Peer member) {
        return RaftPeer.newBuilder(of(member, 0))
                .setStartupRole(RaftPeerRole.LISTENER)
                .build();
    }

    static List<RaftPeer> of(Collection<Peer> members, int priority) {
        return members.stream().map(member -> of(member, priority)).toList();
    }

    static Peer peer(RaftPeer peer) {
        return new Peer(peer.getId().toString(), peer.getAddress(), peer.getClientAddress());
    }

    static Peer peer(RaftPeerProto peer) {
        return new Peer(peer.getId().toStringUtf8(), peer.getAddress(), peer.getClientAddress());
    }
}
