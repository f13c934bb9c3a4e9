package kvstore.hashing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam, 2018): a {@link Ring} on which no node
 * gets more than 25% above the average load. A full node overflows to the next node on the ring.
 *
 * <p>The result depends on the order of placement, so keys are hashed into a fixed number of slots, and the slots are
 * placed in order. When the node list changes, a few slots move between nodes that remain.
 */
public final class BoundedRing implements Placement {
    /** The same number of slots as in Redis Cluster. */
    private static final int SLOTS = 16_384;

    private static final double MAX = 1.25;

    private final List<String> nodes;
    private final String[] owners = new String[SLOTS];

    public BoundedRing(List<String> nodes) {
        this.nodes = Nodes.checked(nodes);
        Ring ring = new Ring(nodes);
        int most = (int) Math.ceil(MAX * SLOTS / nodes.size());
        Map<String, Integer> loads = new HashMap<>();
        for (int slot = 0; slot < SLOTS; slot++) {
            Map.Entry<Long, String> point = ring.next(Hash.combine(0, slot));
            while (loads.getOrDefault(point.getValue(), 0) >= most) {
                point = ring.next(point.getKey() + 1);
            }
            owners[slot] = point.getValue();
            loads.merge(point.getValue(), 1, Integer::sum);
        }
    }

    @Override
    public String nodeOf(long keyHash) {
        return owners[(int) (keyHash & (SLOTS - 1))];
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }
}
