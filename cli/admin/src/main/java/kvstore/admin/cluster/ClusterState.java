package kvstore.admin.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.peers.Connectivity;
import kvstore.cluster.peers.LinkFaults;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.RestoreState;

/** The statuses of a cluster's nodes at one point in time. */
public final class ClusterState {
    private static final int COPIES = 3;

    private final List<NodeState> nodes;

    /** The highest commit index reported for each group, which every replica will eventually reach. */
    private final Map<String, Long> committed;

    ClusterState(List<NodeState> nodes) {
        this.nodes = List.copyOf(nodes);
        this.committed = nodes.stream()
                .flatMap(node -> node.groups().stream())
                .collect(Collectors.toMap(GroupStatus::getGroup, GroupStatus::getCommitted, Math::max));
    }

    /** Returns the newest placement that any node reports; empty if the cluster is not sharded. */
    List<PlacedGroup> placement() {
        return newestPlacement().getGroupsList();
    }

    private Placement newestPlacement() {
        return nodes.stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatus::getPlacement)
                .max(Comparator.comparingLong(Placement::getVersion))
                .orElse(Placement.getDefaultInstance());
    }

    /** The members of the cluster, according to the leader of its first group. Empty if there is no leader. */
    List<Member> members() {
        return nodes.stream()
                .flatMap(node -> node.groups().stream().limit(1))
                .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                .max(Comparator.comparingLong(GroupStatus::getTerm))
                .map(GroupStatus::getMembersList)
                .orElse(List.of());
    }

    List<NodeState> nodes() {
        return nodes;
    }

    /** Returns the running node that replaces an unreachable one. After a restart, only its name identifies it. */
    Optional<NodeState> successorOf(NodeState unreachable) {
        return nodes.stream()
                .filter(node -> node.status()
                        .filter(status -> node.name().equals(unreachable.name())
                                || status.getJoin()
                                        .getReplaces()
                                        .equals(unreachable.self().getId()))
                        .isPresent())
                .findFirst();
    }

    /** Returns whether an unreachable node has a successor whose join is in progress. */
    boolean isBeingReplaced(NodeState unreachable) {
        return successorOf(unreachable).filter(NodeState::isJoining).isPresent();
    }

    Connectivity connectivity() {
        return new Connectivity(
                nodes.stream().flatMap(node -> node.status().stream()).toList());
    }

    /** Returns the broken links between reachable nodes, and those that may explain why a remote node is unreachable. */
    List<LinkFault> linkFaults() {
        List<String> unreachable = nodes.stream()
                .filter(node -> node.place() == NodeState.Place.ELSEWHERE
                        && node.status().isEmpty())
                .map(node -> node.self().getId())
                .toList();
        Stream<LinkFault> toUnreachable = nodes.stream()
                .flatMap(node -> node.status().stream())
                .flatMap(status -> status.getLinkFaultsList().stream())
                .filter(fault -> unreachable.contains(fault.getTarget()) && LinkFaults.suggestsNetwork(fault));
        return Stream.concat(connectivity().faults().stream(), toUnreachable).toList();
    }

    /** Returns the zones of the reachable nodes, in alphabetical order. */
    List<String> zones() {
        return nodes.stream()
                .map(NodeState::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the status of each group, from the replica that knows its members best. */
    List<GroupStatus> groups() {
        Comparator<GroupStatus> knowsMore = Comparator.comparingLong(GroupStatus::getTerm)
                .thenComparing(group -> group.getRole() == GroupStatus.Role.LEADER)
                .thenComparingLong(GroupStatus::getCommitted);
        return List.copyOf(nodes.stream()
                .flatMap(node -> node.groups().stream())
                .collect(Collectors.toMap(GroupStatus::getGroup, group -> group, BinaryOperator.maxBy(knowsMore)))
                .values());
    }

    /** Returns the nodes that count toward a group's quorum. */
    List<NodeState> workingVoters(GroupStatus group) {
        Quorum quorum = Quorum.of(group);
        return nodes.stream()
                .filter(node -> node.status()
                        .filter(quorum::countsAsFit)
                        .filter(status -> refusalOf(status).isEmpty())
                        .isPresent())
                .toList();
    }

    /** Returns why the other nodes cut a node off, if its release is too old for them or for the cluster version. */
    Optional<String> refusalOf(NodeStatus status) {
        boolean hasSupportedNode = nodes.stream()
                .flatMap(node -> node.status().stream())
                .anyMatch(other -> ClusterVersion.refusalOf(other).isEmpty());
        return ClusterVersion.refusalOf(status, version().orElse(FormatStatus.getDefaultInstance()))
                .filter(_ -> hasSupportedNode);
    }

    /** Returns the reason for each node that is {@linkplain #refusalOf cut off for its release}. */
    List<String> refusals() {
        return nodes.stream()
                .flatMap(node -> node.status().flatMap(this::refusalOf).stream())
                .toList();
    }

    /** Returns whether a group would have no quorum without the node with this ID. */
    boolean lacksQuorumWithout(String id, GroupStatus group) {
        return Quorum.of(group)
                .isMissingAmong(nodes.stream()
                        .flatMap(node -> node.status().stream())
                        .filter(status -> !status.getNode().equals(id)
                                && refusalOf(status).isEmpty())
                        .toList());
    }

    /** Returns whether each shard that has started has a reachable replica that knows its voters. */
    boolean knowsVotersOfAllShards() {
        List<PlacedGroup> waiting = Bootstrap.waiting(newestPlacement());
        List<String> known = groups().stream()
                .filter(group -> !Quorum.of(group).voters().isEmpty())
                .map(GroupStatus::getGroup)
                .toList();
        return placement().stream().allMatch(shard -> waiting.contains(shard) || known.contains(shard.getGroup()));
    }

    /** Returns a group's name for messages. */
    String nameOf(String group) {
        return placement().stream()
                .filter(placed -> placed.getGroup().equals(group))
                .findFirst()
                .map(placed ->
                        "slots " + placed.getFirstSlot() + " to " + (placed.getFirstSlot() + placed.getSlots() - 1))
                .orElse("the cluster metadata");
    }

    /** Returns the restore that keeps the cluster from serving clients, with the keys that all groups have so far. */
    Optional<RestoreState> restore() {
        List<GroupStatus> groups = groups();
        long keys =
                groups.stream().mapToLong(group -> group.getRestore().getKeys()).sum();
        // Only the first group records the commit, and no shard opens before it.
        boolean isCommitted =
                groups.stream().anyMatch(group -> group.getRestore().getCommitted());
        return groups.stream()
                .map(GroupStatus::getRestore)
                .filter(RestoreApplier::isClosed)
                .findFirst()
                .map(restore -> restore.toBuilder()
                        .setKeys(keys)
                        .setCommitted(isCommitted)
                        .build());
    }

    /** Returns the names of the shards that a restore has already opened to clients, in slot order. */
    List<String> openedShards() {
        List<String> opened = groups().stream()
                .filter(group -> group.getRestore().getFinished())
                .map(GroupStatus::getGroup)
                .toList();
        return placement().stream()
                .map(PlacedGroup::getGroup)
                .filter(opened::contains)
                .map(this::nameOf)
                .toList();
    }

    /** Returns whether the cluster is sharded. */
    public boolean isDivided() {
        return groupCount() > 1;
    }

    /**
     * Returns whether {@code kv cluster balance} would shard the cluster. With three nodes, every node has all data.
     */
    public boolean canBeDivided() {
        return !isDivided() && nodes.size() > COPIES;
    }

    /** Returns the highest reported version, because a node may lag. It is held if any node reports a hold. */
    Optional<FormatStatus> version() {
        List<FormatStatus> reported = nodes.stream()
                .flatMap(node -> node.status().stream())
                .filter(NodeStatus::hasFormat)
                .map(NodeStatus::getFormat)
                .toList();
        return reported.stream()
                .max(Comparator.comparingInt(FormatStatus::getRequiredLogVersion))
                .map(highest -> highest.toBuilder()
                        .setHeld(reported.stream().anyMatch(FormatStatus::getHeld))
                        .build());
    }

    int groupCount() {
        return committed.size();
    }

    /** Returns a replica's lag in log entries. */
    long behind(GroupStatus group) {
        return Math.max(0, committed.getOrDefault(group.getGroup(), 0L) - group.getApplied());
    }

    /** Returns the largest lag among a node's replicas. */
    long behind(NodeState node) {
        return node.groups().stream().mapToLong(this::behind).max().orElse(0);
    }
}
