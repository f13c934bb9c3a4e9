package kvstore.own.raft;

import kvstore.raft.Settings;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Node;
import kvstore.raft.store.NodeFactory;

public final class OwnRaft implements NodeFactory {
    @Override
    public Node start(String self, Stored stored, Timeouts timeouts, Settings settings) {
        return new PaperNode(self, stored, timeouts, settings);
    }
}
