package kvstore.cluster.peers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.v1.LinkFault;

/** Describes broken links to an operator. */
public final class LinkFaults {
    private LinkFaults() {}

    /** Returns one message for each port and cause, which names all nodes that report it. */
    public static List<String> describe(List<LinkFault> faults) {
        Map<String, List<String>> sources = new LinkedHashMap<>();
        for (LinkFault fault : faults) {
            String port = fault.getPort() == LinkFault.Port.RAFT ? "Raft" : "client";
            String problem = " cannot reach the " + port + " port of " + NodeIds.nameOf(fault.getTarget()) + " at "
                    + fault.getAddress() + ": " + causeAndAdvice(fault);
            sources.computeIfAbsent(problem, first -> new ArrayList<>()).add(NodeIds.nameOf(fault.getSource()));
        }
        return sources.entrySet().stream()
                .map(problem -> String.join(", ", problem.getValue()) + problem.getKey())
                .toList();
    }

    private static String causeAndAdvice(LinkFault fault) {
        return switch (fault.getCause()) {
            case UNRESOLVED -> "the host name does not resolve; check DNS and the hosts file";
            case REFUSED -> "the connection is refused; check the firewall, and the address on which the node listens";
            case CONNECT_TIMEOUT -> "the connection attempt timed out; check that the firewall allows this port";
            case NO_ROUTE -> "there is no route to the host; check the network and the firewall";
            case TLS -> "the TLS handshake failed (" + fault.getDetail() + "); check the certificates of both nodes";
            case NO_RESPONSE ->
                "the port accepts connections but does not respond; check the node's load, any proxy, and the MTU";
            case LARGE_PACKETS ->
                "small packets pass but large ones do not; check the MTU of the links between the nodes";
            case OTHER, UNRECOGNIZED -> fault.getDetail() + "; check the network and the logs of both nodes";
        };
    }

    /**
     * Returns whether a stopped or suspended process cannot explain a fault. Connections to the Raft port of a suspended
     * process do time out, once its short accept queue is full.
     */
    public static boolean suggestsNetwork(LinkFault fault) {
        return switch (fault.getCause()) {
            case UNRESOLVED, TLS, LARGE_PACKETS -> true;
            case CONNECT_TIMEOUT, NO_ROUTE -> fault.getPort() == LinkFault.Port.CLIENT;
            case REFUSED, NO_RESPONSE, OTHER, UNRECOGNIZED -> false;
        };
    }
}
