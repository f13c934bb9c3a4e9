package kvstore.hashing;

import java.util.Arrays;
import java.util.List;

/**
 * Maglev hashing (Eisenbud et al.: Maglev, 2016). The nodes take turns claiming entries of a lookup table, each in its
 * own permutation order, until the table is full. A key belongs to the owner of the entry that it hashes to.
 *
 * <p>A lookup is a single array access, and the nodes' entry counts differ by at most one. In exchange, a few keys move
 * between remaining nodes when the node list changes.
 */
public final class Maglev implements Placement {
    /**
     * The table size. It is prime so that each node's stride visits every entry, and much larger than the number of
     * nodes.
     */
    private static final int PLACES = 65_537;

    private final List<String> nodes;
    private final int[] owners = new int[PLACES];

    public Maglev(List<String> nodes) {
        this.nodes = Nodes.checked(nodes);
        int count = nodes.size();
        long[] at = new long[count];
        long[] step = new long[count];
        for (int i = 0; i < count; i++) {
            long hash = Hash.of(nodes.get(i));
            at[i] = Math.floorMod(Hash.combine(hash, 0), PLACES);
            step[i] = 1L + Math.floorMod(Hash.combine(hash, 1), PLACES - 1);
        }
        Arrays.fill(owners, -1);
        for (int taken = 0; taken < PLACES; taken++) {
            int node = taken % count;
            while (owners[(int) at[node]] >= 0) {
                at[node] = (at[node] + step[node]) % PLACES;
            }
            owners[(int) at[node]] = node;
        }
    }

    @Override
    public String nodeOf(long keyHash) {
        return nodes.get(owners[Math.floorMod(keyHash, PLACES)]);
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
