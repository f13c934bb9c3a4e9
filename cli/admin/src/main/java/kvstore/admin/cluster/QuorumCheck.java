package kvstore.admin.cluster;

import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.members.RemovalBlockedException;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;

/** Checks whether the running nodes form a quorum for a node's Raft groups. */
final class QuorumCheck {
    private QuorumCheck() {}

    /**
     * Returns whether any group of a node lacks a quorum.
     *
     * @param running the ids of the running nodes; other members may be stopped, or lost with their directories
     */
    static boolean isMissing(NodeStatus node, Collection<String> running) {
        return node.getGroupsList().stream().anyMatch(group -> Quorum.of(group).isImpossibleWith(running));
    }

    /**
     * Checks that every group with a replica on a node keeps its quorum while that node is replaced.
     *
     * @param leaving the node's ID
     * @param state all nodes
     * @throws IllegalArgumentException if a group would not, or if no other node reports the voters of a group
     */
    static void requireForReplacement(String leaving, ClusterState state) {
        RemovalRule rule = ruleOf(state);
        List<GroupStatus> shared = state.groups().stream()
                .filter(group -> RemovalRule.lists(group, leaving))
                .toList();
        if (shared.isEmpty()
                || !state.knowsVotersOfAllShards()
                || shared.stream()
                        .anyMatch(group -> !rule.allowsRemoval(
                                group.getGroup(),
                                leaving,
                                Quorum.of(group).voters(),
                                voter -> rule.works(group.getGroup(), voter)))) {
            throw new IllegalArgumentException("replacing " + NodeName.of(leaving)
                    + " now would leave no quorum; start or repair the other nodes first,"
                    + " or add one: 'kv cluster status' shows them");
        }
    }

    /** Checks that no group depends on a node that is not a member, so that its directory can be deleted. */
    static void requireReleased(LocalNode node, ClusterState state) throws RemovalBlockedException {
        RemovalRule rule = ruleOf(state);
        List<String> groups = Stream.concat(
                        state.groups().stream().map(GroupStatus::getGroup),
                        state.placement().stream().map(PlacedGroup::getGroup))
                .distinct()
                .filter(group -> Files.exists(node.directory().resolve(group)))
                .toList();
        for (String group : groups) {
            Optional<String> obstacle =
                    rule.obstacleToLeaving(group, node.self().getId());
            if (obstacle.isPresent()) {
                throw new RemovalBlockedException(
                        node.self().getId(),
                        "for " + state.nameOf(group) + ", " + obstacle.get() + "; start all nodes, and try again");
            }
        }
    }

    private static RemovalRule ruleOf(ClusterState state) {
        return new RemovalRule(
                state.nodes().stream().flatMap(node -> node.status().stream()).toList());
    }
}
