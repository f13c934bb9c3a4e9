package kvstore.cluster.ratis;

import java.util.List;
import java.util.UUID;
import kvstore.consensus.Peer;
import org.apache.ratis.protocol.RaftPeer;

/**
 * The startup configuration of a Raft member.
 *
 * @param group the group's ID
 * @param self this node
 * @param firstMembers the initial members, including this node; empty for a node that joins a running group
 */
public record GroupSetup(UUID group, Peer self, List<Peer> firstMembers) {
    public GroupSetup {
        firstMembers = List.copyOf(firstMembers);
    }

    /** Returns the initial configuration. A joining node is a learner until the log promotes it. */
    List<RaftPeer> firstPeers() {
        return firstMembers.isEmpty() ? List.of(RatisPeers.learner(self)) : RatisPeers.of(firstMembers, 0);
    }

    /** Returns this member's 0-based position in the staggered first election. */
    int turn() {
        return Math.max(0, firstMembers.indexOf(self));
    }
}
