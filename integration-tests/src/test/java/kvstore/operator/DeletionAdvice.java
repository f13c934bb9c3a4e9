package kvstore.operator;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.nodes.ProcessCluster;

/** Recognizes a node's advice to delete its directory, and checks that no Raft group still needs the node. */
final class DeletionAdvice {
    private static final Pattern ADVICE = Pattern.compile("(?<!not )delete (its|this|the) directory");

    private DeletionAdvice() {}

    static boolean isIn(String message) {
        return ADVICE.matcher(message).find();
    }

    /**
     * Throws {@link AssertionError} if a group still has the node as a voter. A replica's members may be outdated, so
     * only the most advanced replica counts, and only if it leads or all other nodes respond.
     */
    static void requireSafe(LocalNode leaving, ProcessCluster nodes) throws IOException {
        Map<String, GroupStatus> newest = new HashMap<>();
        boolean allRespond = true;
        for (LocalNode node : nodes.nodes()) {
            Optional<NodeStatus> status = node.status();
            allRespond &= status.isPresent() || node.equals(leaving);
            for (GroupStatus replica :
                    status.orElse(NodeStatus.getDefaultInstance()).getGroupsList()) {
                newest.merge(
                        replica.getGroup(),
                        replica,
                        (one, other) -> one.getCommitted() < other.getCommitted() ? other : one);
            }
        }
        String id = leaving.self().getId();
        for (GroupStatus group : newest.values()) {
            boolean votes = group.getMembersList().stream()
                            .anyMatch(member -> member.getId().equals(id))
                    && !group.getSparesList().contains(id);
            if (votes && (allRespond || group.getRole() == GroupStatus.Role.LEADER)) {
                throw new AssertionError("P19: " + leaving.name()
                        + " advises deleting its directory, but is still a voter of group " + group.getGroup());
            }
        }
    }
}
