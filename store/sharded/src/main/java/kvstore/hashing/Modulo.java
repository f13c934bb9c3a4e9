package kvstore.hashing;

import java.util.List;

/**
 * The naive baseline: the hash modulo the number of nodes. Perfectly even, but adding or removing a node moves almost
 * all keys.
 */
public final class Modulo implements Placement {
    private final List<String> nodes;

    public Modulo(List<String> nodes) {
        this.nodes = Nodes.checked(nodes);
    }

    @Override
    public String nodeOf(long keyHash) {
        return nodes.get((int) Long.remainderUnsigned(keyHash, nodes.size()));
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
