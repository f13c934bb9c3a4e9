package kvstore.cli.cluster;

import java.util.Collection;
import java.util.List;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;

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
     * @param others the other nodes
     * @throws IllegalArgumentException if a group would not, or if no other node reports the voters of a group
     */
    static void requireForReplacement(String leaving, ClusterState others) {
        List<GroupStatus> shared = others.groups().stream()
                .filter(group -> group.getMembersList().stream()
                        .anyMatch(member -> member.getId().equals(leaving)))
                .toList();
        if (shared.isEmpty()
                || !others.knowsVotersOfAllShards()
                || shared.stream().anyMatch(group -> others.lacksQuorumWithout(leaving, group))) {
            throw new IllegalArgumentException(
                    "replacing " + NodeName.of(leaving) + " now would leave no quorum; start the other nodes first,"
                            + " or add one: 'kv cluster status' shows them");
        }
    }
}
