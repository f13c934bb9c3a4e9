package kvstore.hashing;

import java.util.List;
import java.util.Set;

/** Validates the node list of a placement. */
final class Nodes {
    private Nodes() {}

    static List<String> checked(List<String> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("at least one node is required");
        }
        if (Set.copyOf(nodes).size() < nodes.size()) {
            throw new IllegalArgumentException("duplicate node: nodes=" + nodes);
        }
        return List.copyOf(nodes);
    }
}
