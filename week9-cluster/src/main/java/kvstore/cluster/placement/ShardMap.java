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
import kvstore.cluster.peers.NodeStatuses;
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
 * @param zones the zone of each node that responded
 * @param copies for each of those nodes, the groups whose data it has
 */
record ShardMap(Map<String, GroupStatus> groups, Map<String, String> zones, Map<String, Set<String>> copies) {
    private static final Comparator<GroupStatus> KNOWS_LESS = Comparator.comparing(ShardMap::leads)
            .thenComparing(GroupStatus::getTerm)
            .thenComparing(GroupStatus::getCommitted);

    /** Queries all nodes. */
    static ShardMap of(List<Member> nodes, Contacts contacts) {
        return of(NodeStatuses.of(nodes, contacts).values());
    }

    static ShardMap of(Collection<NodeStatus> statuses) {
        Map<String, GroupStatus> groups = new HashMap<>();
        Map<String, String> zones = new HashMap<>();
        Map<String, Set<String>> copies = new HashMap<>();
        for (NodeStatus status : statuses) {
            zones.put(status.getNode(), status.getZone());
            copies.put(status.getNode(), NodeStatuses.copiesOf(status));
            status.getGroupsList()
                    .forEach(group -> groups.merge(
                            group.getGroup(), group, (one, other) -> KNOWS_LESS.compare(one, other) < 0 ? other : one));
        }
        return new ShardMap(groups, zones, copies);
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

    private boolean isWithout(String node, PlacedGroup group) {
        return copies.containsKey(node) && !copies.get(node).contains(group.getGroup());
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
