package kvstore.cluster.peers;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;

/** Explains why a group is unavailable: which nodes are unreachable since when, and which links are broken. */
public final class QuorumDiagnosis {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final GroupMember member;
    private final Neighbours neighbours;
    private final boolean first;

    /** @param first whether the group is the cluster's first, as opposed to a shard */
    public QuorumDiagnosis(GroupMember member, Neighbours neighbours, boolean first) {
        this.first = first;
        this.member = member;
        this.neighbours = neighbours;
    }

    /** Such as "2 of 3 nodes are needed, and 2 are missing: n2 (last seen at 10:41:07), n3 (not seen ...)". */
    public String describe() {
        Members members = member.configuration().members();
        if (members.voters().isEmpty()) {
            return first
                    ? "this node has not joined the cluster yet; start it with --join ADDRESS, the address of any other node"
                    : "this node is waiting for its replica of a shard, which the leader of that shard sends";
        }
        Map<String, Instant> silent = unreachableVoters(members);
        int nodes = members.voters().size();
        int needed = nodes / 2 + 1;
        List<String> brokenLinks = LinkFaults.describe(neighbours.linkMonitor().faults().stream()
                .filter(fault -> members.isVoter(fault.getTarget()))
                .filter(fault -> !silent.containsKey(fault.getTarget()) || LinkFaults.suggestsNetwork(fault))
                .toList());
        if (reachesQuorum(members, silent)) {
            if (!brokenLinks.isEmpty()) {
                return "the nodes are electing a leader, but " + String.join("; ", brokenLinks);
            }
            // A reachable voter of a shard cannot vote before it has the data.
            return "the nodes are electing a leader; try again in a moment"
                    + (first || silent.isEmpty()
                            ? ""
                            : ", and if that persists, start "
                                    + silent.keySet().stream()
                                            .map(NodeIds::nameOf)
                                            .collect(Collectors.joining(" and ")));
        }
        String who = silent.entrySet().stream()
                .map(node -> NodeIds.nameOf(node.getKey()) + " (" + since(node.getValue()) + ")")
                .collect(Collectors.joining(", "));
        return needed + " of " + nodes + " nodes are needed, and " + silent.size()
                + (silent.size() == 1 ? " of them does not answer: " : " of them do not answer: ") + who
                + "; restart them to restore the quorum"
                + (brokenLinks.isEmpty() ? "" : ", or repair the network: " + String.join("; ", brokenLinks));
    }

    /** Returns whether a quorum is reachable, so that a group without a leader is electing one. */
    public boolean reachesQuorum() {
        Members members = member.configuration().members();
        return reachesQuorum(members, unreachableVoters(members));
    }

    private static boolean reachesQuorum(Members members, Map<String, Instant> unreachable) {
        return 2 * unreachable.size() < members.voters().size();
    }

    private Map<String, Instant> unreachableVoters(Members members) {
        Map<String, Instant> silent =
                neighbours.silentFor(member.timing().unreachableTimeout().toMillis());
        silent.keySet().removeIf(id -> !members.isVoter(id));
        return silent;
    }

    private static String since(Instant heard) {
        return heard.equals(Instant.MIN)
                ? "not seen since this node started"
                : "last seen at " + TIME.format(heard.atZone(ZoneId.systemDefault()));
    }
}
