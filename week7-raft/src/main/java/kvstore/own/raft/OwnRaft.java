package kvstore.own.raft;

import kvstore.raft.Settings;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Node;
import kvstore.raft.store.NodeFactory;

/** Creates Raft nodes of your own design. The contract is in docs/week7/own-raft.md. */
public final class OwnRaft implements NodeFactory {
    @Override
    public Node start(String self, Stored stored, Timeouts timeouts, Settings settings) {
        // exercise week7/own-raft
        return new kvstore.raft.store.GuidedNode(new kvstore.raft.RaftNode(self, stored, timeouts, settings));
        // exercise ends
    }
}
