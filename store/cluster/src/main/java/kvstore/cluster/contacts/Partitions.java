package kvstore.cluster.contacts;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;

/**
 * The nodes with which this node exchanges no messages: those of an injected network partition, and those whose release
 * it refuses. All node-to-node communication checks here first.
 *
 * <p>Thread-safe.
 */
public final class Partitions {
    private volatile List<Member> nodes = List.of();

    /** Both IDs and addresses, because callers identify a node by either. */
    private volatile Set<String> names = Set.of();

    /** The reason for each refusal, also by ID and address. */
    private volatile Map<String, String> refusals = Map.of();

    /** Partitions this node from exactly the given nodes. */
    public synchronized void set(Collection<Member> cutOff) {
        nodes = List.copyOf(cutOff);
        names = cutOff.stream()
                .flatMap(node -> Stream.of(node.getId(), node.getAddress()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Refuses exactly the given nodes, each for a reason. */
    public void refuse(Map<Member, String> reasons) {
        Map<String, String> byName = new HashMap<>();
        reasons.forEach((node, reason) -> {
            byName.put(node.getId(), reason);
            byName.put(node.getAddress(), reason);
        });
        refusals = Map.copyOf(byName);
    }

    /** Returns the reason for each refusal. */
    public List<String> refusals() {
        return refusals.values().stream().distinct().sorted().toList();
    }

    /** Returns the nodes of the injected partitions. */
    public List<Member> nodes() {
        return nodes;
    }

    /**
     * Returns whether this node is partitioned from another.
     *
     * @param node its ID or address
     */
    public boolean has(String node) {
        return names.contains(node) || refusals.containsKey(node);
    }

    /**
     * Checks for a partition. Call before sending a request or a response to a node.
     *
     * @param node its ID or address
     * @throws IOException if the node is partitioned from this one
     */
    public void check(String node) throws IOException {
        if (has(node)) {
            throw new IOException(
                    refusals.getOrDefault(node, "this node is cut off from " + node + "; 'kv cluster heal' ends that"));
        }
    }
}
