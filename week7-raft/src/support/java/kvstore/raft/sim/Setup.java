package kvstore.raft.sim;

import java.util.List;
import java.util.TreeSet;

/**
 * The initial configuration of a run.
 *
 * @param nodes the names of all nodes, such as {@code n1}
 * @param members the initial voters
 * @param entries the maximum number of entries per message
 * @param timeouts the seed for election timeouts, or 0 to give all nodes the same timeout
 */
public record Setup(List<String> nodes, List<String> members, int entries, long timeouts) {
    public Setup {
        nodes = List.copyOf(new TreeSet<>(nodes));
        members = List.copyOf(new TreeSet<>(members));
        if (members.isEmpty() || !nodes.containsAll(members)) {
            throw new IllegalArgumentException(
                    "a run needs members, and each is a node: nodes=" + nodes + " members=" + members);
        }
    }

    /** Returns the digit in a node's name. */
    static int number(String node) {
        return node.charAt(1) - '0';
    }
}
