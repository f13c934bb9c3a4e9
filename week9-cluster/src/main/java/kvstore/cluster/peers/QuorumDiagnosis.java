package kvstore.cluster.peers;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;

/** Explains why a group is unavailable: which nodes are unreachable, and since when. */
public final class QuorumDiagnosis {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final GroupMember member;
    private final Neighbours neighbours;

    public QuorumDiagnosis(GroupMember member, Neighbours neighbours) {
        this.member = member;
        this.neighbours = neighbours;
    }

    /** Such as "2 of 3 nodes are needed, and 2 are missing: n2 (last seen at 10:41:07), n3 (not seen ...)". */
    public String describe() {
        Members members = member.configuration().members();
        if (members.voters().isEmpty()) {
            return "this node has not joined the cluster yet; start it with --join ADDRESS, the address of any other node";
        }
        Map<String, Instant> silent =
                neighbours.silentFor(member.timing().unreachableTimeout().toMillis());
        silent.keySet().removeIf(id -> !members.isVoter(id));
        int nodes = members.voters().size();
        int needed = nodes / 2 + 1;
        if (nodes - silent.size() >= needed) {
            return "the nodes are electing a leader; try again in a moment";
        }
        String who = silent.entrySet().stream()
                .map(node -> NodeIds.nameOf(node.getKey()) + " (" + since(node.getValue()) + ")")
                .collect(Collectors.joining(", "));
        return needed + " of " + nodes + " nodes are needed, and " + silent.size()
                + (silent.size() == 1 ? " of them does not answer: " : " of them do not answer: ") + who
                + "; restart them to restore the quorum";
    }

    private static String since(Instant heard) {
        return heard.equals(Instant.MIN)
                ? "not seen since this node started"
                : "last seen at " + TIME.format(heard.atZone(ZoneId.systemDefault()));
    }
}
