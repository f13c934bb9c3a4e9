package kvstore.admin.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;

/**
 * The content of a {@link ClusterReport} with per-replica detail, for visualization.
 *
 * @param groups the Raft groups, starting with the first group, which every node replicates
 * @param problems the problems, each with a suggested action
 * @param hints warnings and hints
 */
public record ClusterPicture(List<Node> nodes, List<Group> groups, List<String> problems, List<String> hints) {
    /** A node. If it is unreachable, only its name and address are known. */
    public record Node(String name, String address, boolean answers, String software, long diskBytes, long upMillis) {}

    /**
     * A Raft group and its replicas.
     *
     * @param slots the number of slots; 0 for the first group, or if unknown
     * @param committed the highest commit index that any replica reports
     */
    public record Group(String id, int firstSlot, int slots, long committed, List<Copy> copies) {}

    /**
     * One replica of a group.
     *
     * @param node the index in {@link #nodes}, because names need not be unique
     * @param role such as {@code leader}; {@code silent} if the node is unreachable
     * @param behind the number of committed log entries that it has not applied
     */
    public record Copy(int node, String role, long term, long behind) {}

    public static ClusterPicture of(ClusterState state) {
        Map<String, PlacedGroup> groups = new LinkedHashMap<>();
        state.nodes().stream()
                .flatMap(node -> node.groups().stream().limit(1))
                .forEach(first -> groups.put(first.getGroup(), PlacedGroup.getDefaultInstance()));
        state.placement().forEach(group -> groups.put(group.getGroup(), group));
        state.nodes().stream()
                .flatMap(node -> node.groups().stream())
                .forEach(group -> groups.putIfAbsent(group.getGroup(), PlacedGroup.getDefaultInstance()));
        ClusterReport report = ClusterReport.of(state);
        return new ClusterPicture(
                state.nodes().stream().map(ClusterPicture::node).toList(),
                groups.entrySet().stream()
                        .map(group -> group(group.getKey(), group.getValue(), state))
                        .toList(),
                report.problems(),
                Stream.concat(report.warnings().stream(), report.hint().stream())
                        .toList());
    }

    private static Node node(NodeState node) {
        NodeStatus status = node.status().orElse(NodeStatus.getDefaultInstance());
        return new Node(
                NodeName.of(node.self().getId()),
                node.address(),
                node.status().isPresent(),
                status.getSoftware(),
                status.getDiskBytes(),
                status.getUpMillis());
    }

    private static Group group(String id, PlacedGroup placed, ClusterState state) {
        List<GroupStatus> known = state.nodes().stream()
                .flatMap(node -> copyOf(id, node).stream())
                .toList();
        List<Copy> copies = new ArrayList<>();
        for (int index = 0; index < state.nodes().size(); index++) {
            NodeState node = state.nodes().get(index);
            for (GroupStatus copy : copyOf(id, node)) {
                String role = copy.getRole().name().toLowerCase(Locale.ROOT);
                copies.add(new Copy(index, role, copy.getTerm(), state.behind(copy)));
            }
            if (node.status().isEmpty() && isMember(node, placed, known)) {
                copies.add(new Copy(index, "silent", 0, 0));
            }
        }
        long committed =
                known.stream().mapToLong(GroupStatus::getCommitted).max().orElse(0);
        return new Group(id, placed.getFirstSlot(), placed.getSlots(), committed, copies);
    }

    /** Returns the node's replica of a group, as a list of zero or one elements. */
    private static List<GroupStatus> copyOf(String group, NodeState node) {
        return node.groups().stream()
                .filter(copy -> copy.getGroup().equals(group))
                .toList();
    }

    private static boolean isMember(NodeState node, PlacedGroup placed, List<GroupStatus> known) {
        String id = node.self().getId();
        return known.isEmpty()
                ? placed.getNodesList().contains(id)
                : known.stream()
                        .flatMap(copy -> copy.getMembersList().stream())
                        .anyMatch(member -> member.getId().equals(id));
    }
}
