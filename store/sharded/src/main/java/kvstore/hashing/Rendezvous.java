package kvstore.hashing;

import java.util.List;

/**
 * Rendezvous (highest random weight) hashing: a key belongs to the node with the highest hash of node and key (Thaler
 * and Ravishankar: Using Name-Based Mappings to Increase Hit Rates, 1998).
 *
 * <p>It needs no lookup table and distributes keys optimally. When a node is removed, each of its keys moves to the
 * node with the second-highest hash. A lookup examines every node, so it suits few nodes, or few keys such as the slots
 * of a cluster.
 */
public final class Rendezvous implements Placement {
    private final List<String> nodes;
    private final long[] hashes;

    public Rendezvous(List<String> nodes) {
        this.nodes = Nodes.checked(nodes);
        this.hashes = nodes.stream().mapToLong(Hash::of).toArray();
    }

    @Override
    public String nodeOf(long keyHash) {
        int best = 0;
        long highest = Long.MIN_VALUE;
        for (int i = 0; i < hashes.length; i++) {
            long drawn = Hash.combine(hashes[i], keyHash);
            if (drawn > highest) {
                highest = drawn;
                best = i;
            }
        }
        return nodes.get(best);
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
