package kvstore.cluster.peers;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.NodeStatus;

/**
 * Determines which running nodes can communicate, from the statuses that they report. A link counts as working unless
 * a node reports otherwise, so a release without probes is never considered faulty.
 */
public final class Connectivity {
    private final List<NodeStatus> nodes;
    private final List<LinkFault> faults;

    public Connectivity(Collection<NodeStatus> nodes) {
        this.nodes = List.copyOf(nodes);
        Set<String> settled = nodes.stream()
                .filter(Connectivity::isSettled)
                .map(NodeStatus::getNode)
                .collect(Collectors.toSet());
        this.faults = nodes.stream()
                .flatMap(node -> node.getLinkFaultsList().stream())
                .filter(fault -> settled.contains(fault.getSource()) && settled.contains(fault.getTarget()))
                .toList();
    }

    /** Shortly after a restart or a suspension, a reported fault may only reflect that outage. */
    private static boolean isSettled(NodeStatus node) {
        return node.getResponsiveMillis() >= LinkProbe.MIN_FAULT_DURATION.toMillis();
    }

    /** Returns the broken links between the nodes. */
    public List<LinkFault> faults() {
        return faults;
    }

    /** Returns the broken links from or to the node with this ID. */
    public List<LinkFault> faultsOf(String id) {
        return faults.stream()
                .filter(fault ->
                        fault.getSource().equals(id) || fault.getTarget().equals(id))
                .toList();
    }

    /**
     * Returns whether the voters include a quorum whose members all reach each other. One voter that reaches a quorum is
     * not enough, because its log may be too short to win an election.
     */
    public boolean hasQuorum(List<String> voters, int quorumSize) {
        if (voters.size() < quorumSize) {
            return false;
        }
        for (String source : voters) {
            for (String target : voters) {
                if (isBroken(source, target)) {
                    return hasQuorum(without(source, voters), quorumSize)
                            || hasQuorum(without(target, voters), quorumSize);
                }
            }
        }
        return true;
    }

    private boolean isBroken(String source, String target) {
        return faults.stream()
                        .anyMatch(fault -> fault.getSource().equals(source)
                                && fault.getTarget().equals(target))
                || nodes.stream()
                        .anyMatch(node -> node.getNode().equals(source)
                                && node.getCutOffList().contains(target));
    }

    private static List<String> without(String id, List<String> ids) {
        return ids.stream().filter(other -> !other.equals(id)).toList();
    }
}
