package kvstore.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.NodeStatus;

/**
 * Injects and heals network partitions in a local cluster. Each node keeps a list of blocked peers; a starting node's
 * list is derived from those of the running nodes.
 */
public final class LocalNetwork {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<LocalNode> nodes;

    LocalNetwork(List<LocalNode> nodes) {
        this.nodes = nodes;
    }

    /** Blocks traffic between two nodes in both directions. Both must be running. */
    public void cut(LocalNode one, LocalNode other) throws IOException {
        if (one.equals(other)) {
            throw new IllegalArgumentException(
                    "'kv cluster cut' needs two different nodes, not " + one.name() + " twice");
        }
        List<String> ofOne = cutsOf(one);
        List<String> ofOther = cutsOf(other);
        setPartitions(one, with(ofOne, other));
        setPartitions(other, with(ofOther, one));
    }

    private static List<String> cutsOf(LocalNode node) throws IOException {
        LocalCluster.running(node);
        try (NodeClient asked = node.client()) {
            return asked.status(TIMEOUT).getCutOffList();
        }
    }

    private static List<String> with(List<String> cutOff, LocalNode node) {
        return Stream.concat(cutOff.stream(), Stream.of(node.self().getId()))
                .distinct()
                .toList();
    }

    private static void setPartitions(LocalNode node, List<String> cutOff) throws IOException {
        try (NodeClient asked = node.client()) {
            asked.cutOff(cutOff);
        }
    }

    /** Removes all partitions between the running nodes. */
    public void heal() throws IOException {
        for (LocalNode node : nodes) {
            if (node.runs()) {
                setPartitions(node, List.of());
            }
        }
    }

    /** Returns the arguments for {@code kv node}. */
    List<String> argumentsFor(LocalNode starting) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--experiments"));
        for (LocalNode node : nodes) {
            Optional<NodeStatus> status = node.runs() ? node.status() : Optional.empty();
            if (status.filter(answer ->
                            answer.getCutOffList().contains(starting.self().getId()))
                    .isPresent()) {
                arguments.addAll(List.of("--cut-off", node.self().getId()));
            }
        }
        return arguments;
    }
}
