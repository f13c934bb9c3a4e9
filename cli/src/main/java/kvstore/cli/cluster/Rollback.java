package kvstore.cli.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.NodeStatus;

/** The oldest release that can still run a cluster, and whether format changes are held. */
final class Rollback {
    /** The reachable nodes whose release reports the format. */
    private final List<NodeStatus> reporting;

    private final boolean hasLeader;

    Rollback(ClusterState state) {
        this.reporting = state.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(NodeStatus::hasFormat)
                .toList();
        this.hasLeader = !state.members().isEmpty();
    }

    /** Returns the highest reported format, because a lagging node may not have applied the latest change. */
    Optional<FormatStatus> format() {
        return reporting.stream()
                .map(NodeStatus::getFormat)
                .max(Comparator.comparingInt(FormatStatus::getRequiredLogVersion));
    }

    boolean isHeld() {
        return !holders().isEmpty();
    }

    private List<String> holders() {
        return reporting.stream()
                .filter(status -> status.getFormat().getHeld())
                .map(status -> NodeName.of(status.getNode()))
                .toList();
    }

    String describe() {
        return format().map(format -> "to " + format.getOldestRelease() + " or later"
                        + (hasLeader ? "" : ", according to the reachable nodes")
                        + "; format changes are " + (isHeld() ? "held" : "automatic"))
                .orElse("unknown, because no reachable node runs 0.4.0 or later");
    }

    /** Warns if only some nodes have the hold, which would end with their replacement. */
    Optional<String> warning() {
        return isHeld() && holders().size() < reporting.size()
                ? Optional.of("format changes are held only by " + String.join(", ", holders())
                        + "; 'kv cluster set format hold' extends the hold to all nodes, and 'auto' ends it")
                : Optional.empty();
    }
}
