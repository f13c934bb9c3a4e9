package kvstore.production.metrics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.cluster.node.NodeControl;

/**
 * Counts the leader changes that this node has observed in each Raft group. Compares terms, because a term has at most
 * one leader.
 *
 * <p><b>Threads.</b> One thread calls {@link #look}; any thread may read the counts.
 */
public final class LeaderChanges {
    private final Map<String, Seen> groups = new ConcurrentHashMap<>();

    private record Seen(long term, long changes) {}

    /** Samples the current terms. Call it periodically. */
    public void look(List<NodeControl.Group> now) {
        for (NodeControl.Group group : now) {
            if (group.term() > 0) {
                groups.merge(
                        group.id(),
                        new Seen(group.term(), 0),
                        (before, seen) -> seen.term == before.term ? before : new Seen(seen.term, before.changes + 1));
            }
        }
    }

    /** Returns the number of changes in the group with an ID. */
    public long of(String group) {
        return groups.getOrDefault(group, new Seen(0, 0)).changes;
    }
}
