package kvstore.admin.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import kvstore.cluster.v1.NodeStatus;

/**
 * Warnings for a node that lacks an option of its peers, so that clients survive fewer failures than the quorum does.
 */
final class NodeDifferences {
    private NodeDifferences() {}

    /** Returns no warnings for a node that is still joining, because it opens its other ports afterwards. */
    static List<String> of(NodeStatus node, ClusterState state) {
        if (!NodeState.belongs(node)) {
            return List.of();
        }
        List<NodeStatus> all =
                state.nodes().stream().flatMap(each -> each.status().stream()).toList();
        List<String> warnings = new ArrayList<>();
        // etcd's clients discover every member as an endpoint, whereas Redis clients use only those that they are
        // given.
        if (node.getEtcdUrl().isEmpty() && countWith(NodeStatus::getEtcdUrl, all) > 0) {
            warnings.add("it does not serve the etcd API, so etcd clients cannot fail over to it;"
                    + " restart it with --etcd-port");
        }
        if (lacksClientCa(node, all)) {
            warnings.add("it rejects etcd clients whose CA other nodes trust, so they cannot fail over to it;"
                    + " give all nodes the same --etcd-client-ca");
        }
        long redisNodes = countWith(NodeStatus::getRedisAddress, all);
        if (node.getRedisAddress().isEmpty()
                && redisNodes > 0
                && redisNodes <= FaultTolerance.of(state).nodes()) {
            warnings.add("it does not serve Redis clients, which therefore tolerate fewer failures than the cluster;"
                    + " restart it with --redis-port");
        }
        if (node.getZone().isEmpty() && countWith(NodeStatus::getZone, all) > 0) {
            warnings.add("it has no zone, so it counts as a zone of its own even if it shares one with other nodes;"
                    + " restart it with --zone");
        }
        return List.copyOf(warnings);
    }

    private static long countWith(Function<NodeStatus, String> option, List<NodeStatus> nodes) {
        return nodes.stream().map(option).filter(value -> !value.isEmpty()).count();
    }

    private static boolean lacksClientCa(NodeStatus node, List<NodeStatus> all) {
        List<String> own = node.getEtcdClientCas().getFingerprintsList();
        return node.hasEtcdClientCas()
                && all.stream()
                        .anyMatch(other ->
                                !own.containsAll(other.getEtcdClientCas().getFingerprintsList()));
    }
}
