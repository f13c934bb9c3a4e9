package kvstore.raft.sim;

import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Event;
import kvstore.raft.RaftNode;
import kvstore.raft.Role;
import kvstore.raft.Settings;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Node;
import org.jspecify.annotations.Nullable;

/** Adapts the chapters' {@link RaftNode} to {@link Node}, so that it is held to the same contract as a student's design. */
public final class GuidedNode implements Node {
    private final RaftNode node;

    public GuidedNode(String self, Stored stored, Timeouts timeouts, Settings settings) {
        this.node = new RaftNode(self, stored, timeouts, settings);
    }

    @Override
    public List<Effect> step(Event event) {
        return node.step(event);
    }

    @Override
    public Role role() {
        return node.status().role();
    }

    @Override
    public @Nullable String leader() {
        return node.status().leader();
    }
}
