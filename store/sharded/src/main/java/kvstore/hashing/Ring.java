package kvstore.hashing;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Consistent hashing with virtual nodes (Karger et al.: Consistent Hashing and Random Trees, 1997). Each node has many
 * points on a ring of hash values, and a key belongs to the node with the next point after the key's hash.
 *
 * <p>A new node takes a few keys from each existing node, and no keys move between existing nodes. With one point per
 * node, some nodes would get several times as many keys as others. More points give a more even distribution.
 *
 * @see kvstore.simple.sharding.Ring the simple version, to read first
 */
public final class Ring implements Placement {
    private static final int DEFAULT_POINTS = 128;

    private final List<String> nodes;
    private final TreeMap<Long, String> points = new TreeMap<>();

    public Ring(List<String> nodes) {
        this(nodes, DEFAULT_POINTS);
    }

    /**
     * Creates a ring with a custom number of virtual nodes.
     *
     * @param pointsEach the number of points per node
     */
    public Ring(List<String> nodes, int pointsEach) {
        this.nodes = Nodes.checked(nodes);
        for (String node : nodes) {
            long hash = Hash.of(node);
            for (int i = 0; i < pointsEach; i++) {
                // On a collision, the smaller name wins, so the result does not depend on the order of the nodes.
                points.merge(Hash.combine(hash, i), node, (a, b) -> a.compareTo(b) < 0 ? a : b);
            }
        }
    }

    @Override
    public String nodeOf(long keyHash) {
        return next(keyHash).getValue();
    }

    /** Returns the first point at or after a hash, wrapping around at the end of the ring. */
    Map.Entry<Long, String> next(long hash) {
        Map.Entry<Long, String> next = points.ceilingEntry(hash);
        return next == null ? points.firstEntry() : next;
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
