package kvstore.hashing;

import java.util.List;

/**
 * Jump consistent hashing (Lamping and Veach: A Fast, Minimal Memory, Consistent Hash Algorithm, 2014). A key starts at
 * the first node and jumps forward as if the nodes had been added one by one, moving to each new node with the
 * probability that keeps the distribution even.
 *
 * <p>It needs no lookup table, does not examine every node, and distributes keys optimally. However, nodes are
 * identified by position, so only the last node may be removed. Removing any other node renumbers the later ones and
 * moves most keys.
 */
public final class Jump implements Placement {
    private static final long MULTIPLIER = 2_862_933_555_777_941_757L;

    private final List<String> nodes;

    public Jump(List<String> nodes) {
        this.nodes = Nodes.checked(nodes);
    }

    @Override
    public String nodeOf(long keyHash) {
        long random = keyHash;
        long here = 0;
        long next = 0;
        while (next < nodes.size()) {
            here = next;
            random = random * MULTIPLIER + 1;
            next = (long) ((here + 1) * ((1L << 31) / (double) ((random >>> 33) + 1)));
        }
        return nodes.get((int) here);
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
