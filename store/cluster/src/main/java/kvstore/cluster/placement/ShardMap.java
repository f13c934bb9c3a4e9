package kvstore.cluster.placement;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.health.Health;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.SnapshotSpace;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;

/**
 * The actual locations of the replicas, as reported by the nodes.
 *
 * @param groups each group's status from its leader or, if it has none, from its most up-to-date member
 * @param nodes the status of each node that responded
 */
record ShardMap(Map<String, GroupStatus> groups, Map<String, NodeStatus> nodes) {
    private static final long MEGABYTE = 1 << 20;
    private static final Comparator<GroupStatus> KNOWS_LESS = Comparator.comparing(ShardMap::leads)
            .thenComparingLong(GroupStatus::getTerm)
            .thenComparingLong(GroupStatus::getCommitted);

    /** Queries all nodes. */
    static ShardMap of(List<Member> nodes, Contacts contacts) {
        return of(NodeStatuses.of(nodes, contacts).values());
    }

    static ShardMap of(Collection<NodeStatus> statuses) {
        Map<String, GroupStatus> groups = new HashMap<>();
        Map<String, NodeStatus> nodes = new HashMap<>();
        for (NodeStatus status : statuses) {
            nodes.put(status.getNode(), status);
            status.getGroupsList()
                    .forEach(group -> groups.merge(
                            group.getGroup(), group, (one, other) -> KNOWS_LESS.compare(one, other) < 0 ? other : one));
        }
        return new ShardMap(groups, nodes);
    }

    private static boolean leads(GroupStatus group) {
        return group.getRole() == GroupStatus.Role.LEADER;
    }

    private GroupStatus status(PlacedGroup group) {
        return groups.getOrDefault(group.getGroup(), GroupStatus.getDefaultInstance());
    }

    /** Returns the nodes known to hold replicas of a shard. An assigned node counts only once it has the data. */
    Set<String> nodesOf(PlacedGroup group) {
        return status(group).getMembersList().stream()
                .map(Member::getId)
                .filter(node -> !group.getNodesList().contains(node) || !isWithout(node, group))
                .collect(Collectors.toSet());
    }

    /** Returns a number that grows while the incoming replicas of a shard receive a snapshot or log entries. */
    long received(PlacedGroup group) {
        Set<String> complete = nodesOf(group);
        return nodes.values().stream()
                .filter(node -> group.getNodesList().contains(node.getNode()) && !complete.contains(node.getNode()))
                .flatMap(node -> node.getGroupsList().stream())
                .filter(replica -> replica.getGroup().equals(group.getGroup()))
                .mapToLong(replica -> replica.getDiskBytes() + replica.getApplied())
                .sum();
    }

    private boolean isWithout(String node, PlacedGroup group) {
        NodeStatus status = nodes.get(node);
        return status != null && !NodeStatuses.copiesOf(status).contains(group.getGroup());
    }

    /** Returns the nodes that have too little free space to become members of a shard. */
    Set<String> fullFor(PlacedGroup group) {
        return nodes.keySet().stream()
                .filter(node -> status(group).getMembersList().stream()
                        .noneMatch(member -> member.getId().equals(node)))
                .filter(node -> missingBytes(group, node) > 0)
                .collect(Collectors.toSet());
    }

    /**
     * Returns how much space a node lacks for a replica. A move starts only if the node stays above its limit
     * disk-warn, but continues as long as the node accepts the snapshot, so that small fluctuations do not cancel it.
     */
    private long missingBytes(PlacedGroup group, String node) {
        NodeStatus target = nodes.getOrDefault(node, NodeStatus.getDefaultInstance());
        long receivedBytes = target.getGroupsList().stream()
                .filter(replica -> replica.getGroup().equals(group.getGroup()))
                .mapToLong(GroupStatus::getDiskBytes)
                .sum();
        long reservedBytes = Math.max(
                SnapshotSpace.reserveBytes(target.getDiskSizeBytes()),
                group.getNodesList().contains(node) ? 0 : target.getDiskWarnBytes());
        return target.getDiskSizeBytes() == 0
                ? 0
                : status(group).getDiskBytes() - receivedBytes + reservedBytes - target.getDiskFreeBytes();
    }

    /** Describes the space that a node lacks for a replica, and the remedies. */
    String describeShortage(PlacedGroup group, String node) {
        return "no suitable node has enough free space for a replica of " + name(group) + "; free up "
                + megabytes(missingBytes(group, node)) + " MiB on node " + NodeIds.nameOf(node) + ", or add a node";
    }

    static long megabytes(long bytes) {
        return (bytes + MEGABYTE - 1) / MEGABYTE;
    }

    /** Returns the nodes that have responded, and whose disks work. No other node receives a replica or a vote. */
    Set<String> working() {
        return nodes.values().stream()
                .filter(node -> Health.of(node).allowsPlacement())
                .map(NodeStatus::getNode)
                .collect(Collectors.toSet());
    }

    /** Returns whether a working node has not finished joining. */
    boolean hasJoiningNode() {
        return nodes.values().stream()
                .anyMatch(
                        node -> NodeStatuses.isJoining(node) && Health.of(node).allowsPlacement());
    }

    /**
     * Returns the reachable nodes that have not completed their join. A replacement that was restarted without
     * {@code --join} reports a role, so it is recognized by an unreachable member with the same name.
     */
    Set<String> joining(List<Member> members) {
        Set<String> unreachableNames = members.stream()
                .map(Member::getId)
                .filter(id -> !nodes.containsKey(id))
                .map(NodeIds::nameOf)
                .collect(Collectors.toSet());
        return nodes.values().stream()
                .filter(node ->
                        NodeStatuses.isJoining(node) || unreachableNames.contains(NodeIds.nameOf(node.getNode())))
                .map(NodeStatus::getNode)
                .collect(Collectors.toSet());
    }

    /** Returns whether a lack of space may be temporary. */
    boolean reclaimsSpace() {
        return nodes.values().stream().anyMatch(NodeStatus::getReclaimsSpace);
    }

    /** Returns whether a shard has a leader and so accepts writes. */
    boolean hasLeader(PlacedGroup group) {
        return leads(status(group));
    }

    static String name(PlacedGroup group) {
        return "slots " + group.getFirstSlot() + " to " + (group.getFirstSlot() + group.getSlots() - 1);
    }

    /** Returns whether all started shards have a leader. */
    boolean allHaveLeaders(Placement placement) {
        return Bootstrap.begun(placement).stream().allMatch(this::hasLeader);
    }

    /** Describes the first started shard that has no leader or does not match its placement; empty if there is none. */
    String unfinished(Placement placement) {
        for (PlacedGroup group : Bootstrap.begun(placement)) {
            if (!hasLeader(group)) {
                return name(group) + " have no leader yet";
            }
            Set<String> wanted = new HashSet<>(group.getNodesList());
            if (!nodesOf(group).equals(wanted)) {
                return name(group) + " move to "
                        + wanted.stream().map(NodeIds::nameOf).sorted().collect(Collectors.joining(", "));
            }
        }
        return "";
    }
}
