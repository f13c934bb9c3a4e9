package kvstore.admin.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cli.terminal.ByteSize;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.placement.Balancer;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;

/** Health warnings for a cluster, each with a suggested action. */
final class ClusterWarnings {
    /** One day, plus time for the next daily backup to finish. */
    private static final Duration BACKUP_IS_OLD = Duration.ofHours(26);

    /** The number of zones, or of nodes, from which a cluster can tolerate the failure of one. */
    private static final int MIN_FAILURE_DOMAINS = 3;

    private ClusterWarnings() {}

    /** Returns the warnings, merging identical ones from several nodes. */
    static List<String> of(ClusterState state, Instant now) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (NodeState node : state.nodes()) {
            node.status().map(status -> ofNode(status, state)).stream()
                    .flatMap(List::stream)
                    .forEach(warning -> nodes.computeIfAbsent(warning, first -> new ArrayList<>())
                            .add(node.name()));
        }
        state.refusals().forEach(nodes::remove); // reported as problems
        List<String> warnings = new ArrayList<>();
        nodes.forEach((warning, names) -> warnings.add(String.join(", ", names) + ": " + warning));
        if (lastBackup(state)
                .filter(last -> last.plus(BACKUP_IS_OLD).isBefore(now))
                .isPresent()) {
            warnings.add("the last backup is more than a day old; run 'kv backup TARGET'");
        }
        if (state.zones().size() >= MIN_FAILURE_DOMAINS) {
            state.zones().forEach(zone -> ofZone(zone, state).ifPresent(warnings::add));
        }
        if (!state.isDivided() && state.nodes().size() >= MIN_FAILURE_DOMAINS) {
            ofSpaceToShard(state).ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Returns the warnings that a node reports, and those for its differences from the other nodes. */
    static List<String> ofNode(NodeStatus node, ClusterState state) {
        return Stream.concat(node.getWarningsList().stream().distinct(), NodeDifferences.of(node, state).stream())
                .toList();
    }

    private static Optional<String> ofZone(String zone, ClusterState state) {
        long groups = state.groups().stream()
                .filter(group -> dependsOn(zone, group, state))
                .count();
        String dependants = state.isDivided() ? groups + " of " + state.groupCount() + " Raft groups" : "the cluster";
        return groups == 0
                ? Optional.empty()
                : Optional.of(dependants + " would lose quorum if zone " + zone + " failed; unless replicas are"
                        + " still moving, upgrade all nodes, or add nodes in the other zones");
    }

    /** Returns whether the voters outside a zone are too few for a quorum. */
    private static boolean dependsOn(String zone, GroupStatus group, ClusterState state) {
        long inZone = state.workingVoters(group).stream()
                .filter(node -> node.zone().equals(zone))
                .count();
        return inZone > 0 && 2 * inZone >= Quorum.of(group).voters().size();
    }

    private static Optional<String> ofSpaceToShard(ClusterState state) {
        String full = state.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(node -> Balancer.missingToShard(node) > 0)
                .map(node -> ByteSize.rounded(Balancer.missingToShard(node)) + " on " + NodeName.of(node.getNode()))
                .collect(Collectors.joining(", "));
        return full.isEmpty()
                ? Optional.empty()
                : Optional.of("the cluster is too full to be sharded, which needs space for a second copy of the data;"
                        + " to keep that option, free up " + full);
    }

    /** Returns the time of the latest backup that any node has recorded. */
    static Optional<Instant> lastBackup(ClusterState state) {
        return state.nodes().stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatus::getLastBackupSeconds)
                .filter(seconds -> seconds > 0)
                .max(Comparator.naturalOrder())
                .map(Instant::ofEpochSecond);
    }
}
