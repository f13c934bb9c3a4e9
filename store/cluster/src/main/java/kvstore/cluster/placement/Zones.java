package kvstore.cluster.placement;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kvstore.hashing.ReplicaHost;

/** The zones of a cluster's nodes. A node whose zone is unknown or not configured forms its own zone. */
final class Zones {
    private final Map<String, String> byNode;

    Zones(List<ReplicaHost> nodes) {
        this.byNode = nodes.stream()
                .filter(node -> !node.zone().isEmpty())
                .collect(Collectors.toMap(ReplicaHost::name, node -> "zone " + node.zone()));
    }

    /** Returns how many of the nodes each of their zones has. */
    Collection<Long> sizes(Collection<String> nodes) {
        return nodes.stream()
                .collect(Collectors.groupingBy(node -> byNode.getOrDefault(node, node), Collectors.counting()))
                .values();
    }

    /** Returns the number of pairs of nodes that share a zone. The fewer there are, the better the zone diversity. */
    long sharedPairs(Collection<String> nodes) {
        return sizes(nodes).stream().mapToLong(size -> size * (size - 1) / 2).sum();
    }
}
