package kvstore.raft.sim;

import java.util.List;
import java.util.TreeSet;
import kvstore.raft.store.NodeFactory;
import org.jspecify.annotations.Nullable;

/**
 * The initial configuration of a run.
 *
 * @param nodes the names of all nodes, such as {@code n1}
 * @param members the initial voters
 * @param entries the maximum number of entries per message
 * @param timeouts the seed for election timeouts, or 0 to give all nodes the same timeout
 * @param factory creates the nodes; null for {@link kvstore.raft.RaftNode}
 */
public record Setup(
        List<String> nodes,
        List<String> members,
        int entries,
        long timeouts,
        @Nullable NodeFactory factory) {
    /** The implementation that runs unless a test chooses one. */
    static final @Nullable NodeFactory INSTALLED = NodeFactory.installed().orElse(null);

    public Setup {
        nodes = List.copyOf(new TreeSet<>(nodes));
        members = List.copyOf(new TreeSet<>(members));
        if (members.isEmpty() || !nodes.containsAll(members)) {
            throw new IllegalArgumentException(
                    "a run needs members, and each is a node: nodes=" + nodes + " members=" + members);
        }
    }

    /** Creates a setup for the {@linkplain NodeFactory#installed installed} implementation. */
    public Setup(List<String> nodes, List<String> members, int entries, long timeouts) {
        this(nodes, members, entries, timeouts, INSTALLED);
    }

    /** Returns this setup with another implementation. */
    Setup with(@Nullable NodeFactory other) {
        return new Setup(nodes, members, entries, timeouts, other);
    }

    /** Returns the digit in a node's name. */
    static int number(String node) {
        return node.charAt(1) - '0';
    }
}
