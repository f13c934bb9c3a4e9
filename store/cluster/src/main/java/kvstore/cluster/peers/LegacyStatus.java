package kvstore.cluster.peers;

import java.util.Optional;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.NodeStatus;

/**
 * Translates the messages of nodes before release 0.7.0 into typed fields. Those releases parse the same phrases, so
 * newer nodes must keep sending them.
 */
public final class LegacyStatus {
    public static final String REMOVAL_BLOCKED = "the cluster still needs ";
    public static final String BROKEN_LINKS = "this node is joining, but ";
    static final String ELECTING = "the nodes are electing a leader";

    private LegacyStatus() {}

    /** Adds the fields that an older node does not send, except for the member that it replaces. */
    static NodeStatus translate(NodeStatus status) {
        if (status.hasJoin() || status.getGroupsCount() == 0) {
            return status;
        }
        NodeStatus.Builder typed = status.toBuilder();
        typed.getGroupsBuilderList()
                .forEach(group -> group.setElecting(group.getTrouble().startsWith(ELECTING)));
        GroupStatus first = status.getGroups(0);
        JoinStatus.Builder join = typed.getJoinBuilder();
        if (first.getRole() == GroupStatus.Role.UNKNOWN) {
            join.setPhase(JoinStatus.Phase.JOINING);
        }
        if (first.getTrouble().startsWith(BROKEN_LINKS)) {
            join.setBrokenLinks(first.getTrouble().substring(BROKEN_LINKS.length()));
        }
        status.getWarningsList().forEach(warning -> removalBlockedIn(warning).ifPresent(join::setRemovalBlocked));
        return typed.build();
    }

    /** Extracts the reason for a blocked removal from an older node's error or warning. */
    public static Optional<String> removalBlockedIn(String message) {
        int start = message.indexOf(REMOVAL_BLOCKED);
        return start < 0 ? Optional.empty() : Optional.of(message.substring(start));
    }
}
