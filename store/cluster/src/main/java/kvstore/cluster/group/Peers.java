package kvstore.cluster.group;

import java.util.Collection;
import java.util.List;
import kvstore.cluster.v1.Member;
import kvstore.consensus.Peer;

/**
 * Converts between cluster members and consensus peers. A peer carries both addresses of a node, so they need no other
 * storage.
 */
public final class Peers {
    private Peers() {}

    public static Peer of(Member node) {
        return new Peer(node.getId(), node.getLogAddress(), node.getAddress());
    }

    public static List<Peer> of(Collection<Member> nodes) {
        return nodes.stream().map(Peers::of).toList();
    }

    public static Member node(Peer peer) {
        return Member.newBuilder()
                .setId(peer.id())
                .setAddress(peer.clientAddress())
                .setLogAddress(peer.address())
                .build();
    }

    public static List<Member> nodes(Collection<Peer> peers) {
        return peers.stream().map(Peers::node).toList();
    }
}
