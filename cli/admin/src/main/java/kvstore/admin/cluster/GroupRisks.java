package kvstore.admin.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.health.Health;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.PlacedGroup;

/** Finds the working Raft groups that would lose their quorum if one more node failed, or whose leader has not yet noticed that loss. */
final class GroupRisks {
    /** Below this size, an unsharded cluster reports no risks, because it cannot tolerate a node failure anyway. */
    private static final int LEAST_NODES = 3;

    private static final String HAS_LEFT = " has left the cluster but still counts as a voter";
    private static final String IS_MISSING = " is missing";
    private static final String SELF_HEALING = "; new replicas are created automatically";

    private final ClusterState state;
    private final Map<String, NodeState> nodes;

    /** The reason for each group at risk, in display order. */
    private final Map<String, Risk> reasons = new LinkedHashMap<>();

    /** @param isLost whether too few voters work already */
    private record Risk(boolean isLost, String reason) {}

    GroupRisks(ClusterState state) {
        this.state = state;
        this.nodes = state.nodes().stream()
                .collect(Collectors.toMap(node -> node.self().getId(), node -> node, (one, same) -> one));
        if (nodes.size() >= LEAST_NODES || state.isDivided()) {
            leaders().forEach(group -> reasonOf(group).ifPresent(reason -> reasons.put(group.getGroup(), reason)));
        }
    }

    /** Returns the leader's status for each group, starting with the cluster's first group. */
    private Stream<GroupStatus> leaders() {
        Map<String, GroupStatus> leaders = new LinkedHashMap<>();
        state.nodes().stream()
                .flatMap(node -> node.groups().stream())
                .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                .sorted(Comparator.comparingInt(this::firstSlot))
                .forEach(group -> leaders.merge(
                        group.getGroup(), group, (one, other) -> one.getTerm() < other.getTerm() ? other : one));
        return leaders.values().stream();
    }

    private int firstSlot(GroupStatus group) {
        return placed(group.getGroup()).map(PlacedGroup::getFirstSlot).orElse(-1);
    }

    private Optional<PlacedGroup> placed(String group) {
        return state.placement().stream()
                .filter(placed -> placed.getGroup().equals(group))
                .findFirst();
    }

    private Optional<Risk> reasonOf(GroupStatus group) {
        Quorum quorum = Quorum.of(group);
        List<String> voters = quorum.voters();
        Map<String, String> missing = new TreeMap<>();
        for (String voter : voters) {
            trouble(voter, quorum).ifPresent(trouble -> missing.put(NodeName.of(voter), trouble));
        }
        int left = voters.size() - missing.size() - 1;
        if (voters.isEmpty() || left >= quorum.size()) {
            return Optional.empty();
        }
        if (missing.isEmpty()) {
            int members =
                    state.members().isEmpty() ? nodes.size() : state.members().size();
            return Optional.of(new Risk(
                    false,
                    "only " + voters.size() + (voters.size() == 1 ? " node has" : " nodes have") + " their data"
                            + (members < LEAST_NODES ? "; 'kv cluster add' adds another one" : SELF_HEALING)));
        }
        String troubles = missing.entrySet().stream()
                .map(node -> node.getKey() + node.getValue())
                .collect(Collectors.joining(", and "));
        if (voters.size() - missing.size() < quorum.size()) {
            return Optional.of(new Risk(true, troubles)); // the advice below needs a quorum
        }
        return Optional.of(new Risk(
                false,
                troubles
                        + (missing.containsValue(HAS_LEFT) ? SELF_HEALING : "")
                        + (missing.containsValue(IS_MISSING)
                                ? "; replace or remove it if it does not come back"
                                : "")));
    }

    /** Returns why a voter cannot contribute to the quorum; empty if it can. */
    private Optional<String> trouble(String id, Quorum quorum) {
        NodeState node = nodes.get(id);
        if (node == null) {
            return Optional.of(HAS_LEFT);
        }
        if (node.status().isEmpty()) {
            return Optional.of(state.isBeingReplaced(node) ? " is being replaced" : IS_MISSING);
        }
        if (Health.of(node.status().get()).diskStalled()) {
            return Optional.of(" has a disk that does not respond");
        }
        return switch (quorum.stateOn(node.status().get())) {
            case WORKING -> Optional.empty();
            case EMPTY -> Optional.of(" has no data yet");
            case JOINING -> Optional.of(" is still joining");
            case STOPPED -> Optional.of(" has a stopped replica (its log names the cause)");
        };
    }

    /** Returns one message for each distinct reason. */
    List<String> problems() {
        Map<Risk, List<String>> groups = new LinkedHashMap<>();
        reasons.forEach((group, reason) ->
                groups.computeIfAbsent(reason, first -> new ArrayList<>()).add(group));
        return groups.entrySet().stream()
                .map(risk -> (risk.getKey().isLost
                                ? "quorum is lost for " + names(risk.getValue()) + ": "
                                : names(risk.getValue()) + " would lose quorum if one more node failed: ")
                        + risk.getKey().reason)
                .toList();
    }

    private String names(List<String> groups) {
        if (!state.isDivided()) {
            return "the cluster";
        }
        List<String> names = groups.stream().map(state::nameOf).toList();
        if (groups.size() <= 2) {
            return String.join(" and ", names);
        }
        String some = groups.size() + " of " + state.groupCount() + " Raft groups";
        return groups.size() == state.groupCount() ? some : some + " (" + String.join(", ", names) + ")";
    }

    /** The groups at risk that a node leads, by name. */
    List<String> ledBy(NodeState node) {
        Set<String> led = node.groups().stream()
                .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                .map(GroupStatus::getGroup)
                .collect(Collectors.toSet());
        return reasons.keySet().stream()
                .filter(led::contains)
                .map(state::nameOf)
                .toList();
    }
}
