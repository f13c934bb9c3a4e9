package kvstore.cluster.contacts;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;

/**
 * Fault injection: simulated network partitions between this node and others. All node-to-node communication checks
 * here first. A node that was not started for experiments has no partitions.
 *
 * <p>Thread-safe.
 */
public final class Partitions {
    private volatile List<Member> nodes = List.of();

    /** Both IDs and addresses, because callers identify a node by either. */
    private volatile Set<String> names = Set.of();

    /** Partitions this node from exactly the given nodes. */
    public synchronized void set(Collection<Member> cutOff) {
        nodes = List.copyOf(cutOff);
        names = cutOff.stream()
                .flatMap(node -> Stream.of(node.getId(), node.getAddress()))
                .collect(Collectors.toUnmodifiableSet());
    }

    public List<Member> nodes() {
        return nodes;
    }

    /**
     * Returns whether this node is partitioned from another.
     *
     * @param node its ID or address
     */
    public boolean has(String node) {
        return names.contains(node);
    }

    /**
     * Checks for a partition. Call before sending a request or a response to a node.
     *
     * @param node its ID or address
     * @throws IOException if the node is partitioned from this one
     */
    public void check(String node) throws IOException {
        if (has(node)) {
            throw new IOException("this node is cut off from " + node + "; 'kv cluster heal' ends that");
        }
    }
}
