package kvstore.raft.store;

import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Event;
import kvstore.raft.RaftNode;
import kvstore.raft.Role;
import org.jspecify.annotations.Nullable;

/** Adapts the chapters' {@link RaftNode} to {@link Node}, so that it is held to the same contract as a student's design. */
public record GuidedNode(RaftNode node) implements Node {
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
