package kvstore.raft.store;

import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Event;
import kvstore.raft.Role;
import org.jspecify.annotations.Nullable;

/** A Raft node of any design, as a deterministic state machine without I/O. The contract is in docs/week7/own-raft.md. */
public interface Node {
    /** Handles an event. The caller performs all returned effects, in order, before the next call. */
    List<Effect> step(Event event);

    /** Returns the node's current role. */
    Role role();

    /** Returns the leader of the node's current term, which may be the node itself, or null if it knows none. */
    @Nullable
    String leader();
}
