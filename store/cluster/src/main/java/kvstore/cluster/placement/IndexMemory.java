package kvstore.cluster.placement;

import java.util.Optional;
import kvstore.cluster.v1.NodeStatusOrBuilder;

/**
 * The sizing rule for a node's heap: indexes and filters, which grow with the data, should take at most a quarter.
 * Sharding temporarily needs twice as much, and the other half of the heap serves caches and clients.
 */
public final class IndexMemory {
    private static final int HEAP_DIVISOR = 4;

    private IndexMemory() {}

    /** Describes a violation of the rule, with the remedy. Empty if there is none, or if the node reports no heap. */
    public static Optional<String> shortage(NodeStatusOrBuilder node) {
        long neededBytes = HEAP_DIVISOR * node.getIndexBytes();
        if (neededBytes <= node.getMaxHeapBytes()) {
            return Optional.empty();
        }
        return Optional.of("indexes and filters take " + ShardMap.megabytes(node.getIndexBytes())
                + " MiB, more than a quarter of the heap of " + ShardMap.megabytes(node.getMaxHeapBytes())
                + " MiB; restart the node with a heap of at least " + ShardMap.megabytes(neededBytes)
                + " MiB (-Xmx in KV_JAVA_OPTS)");
    }
}
