package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.cluster.members.ReplacementRecord;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Address;

/**
 * Joins a node to a running cluster.
 *
 * @param addresses of any nodes of the cluster, separated by commas
 * @param name the node's name; empty to pick an unused one
 * @param replaces the name of a permanently lost node; empty if no node is replaced
 */
public record NodeJoin(String addresses, Optional<String> name, String replaces) {
    /**
     * Starts a node and blocks until it is a member. Idempotent, because a service manager repeats the call on every
     * start: a node that is already a member starts even if its peers are down.
     *
     * @param place the node's addresses
     */
    public ClusterNode start(Path directory, Member place, NodeOptions options) throws IOException {
        boolean hasBegun = ClusterNode.isNode(directory, RealDisk.instance());
        if (hasBegun) {
            ClusterNode node = ClusterNode.start(directory, options);
            try {
                if (isComplete(node, new ReplacementRecord(directory, RealDisk.instance()))) {
                    return node;
                }
            } catch (IOException | RuntimeException e) {
                try (node) {
                    throw e;
                }
            }
            node.close();
        }
        ConnectedNodes cluster = ConnectedNodes.at(addresses, options.login());
        String through = cluster.any();
        Member self = hasBegun ? place : named(place, cluster);
        return ClusterNode.join(directory, self, through, replaces, options);
    }

    private boolean isComplete(ClusterNode node, ReplacementRecord record) throws IOException {
        boolean isComplete = isComplete(node.status(), record.resolve(replaces));
        if (isComplete) {
            record.keep(replaces, ""); // for a node that has joined without the record
        }
        return isComplete;
    }

    /** Returns whether a node is a member, and the node that it replaces is not. A sharded cluster has both for a time. */
    static boolean isComplete(NodeStatus status, String replaces) {
        return NodeState.belongs(status) && hasReplaced(status, replaces);
    }

    private static boolean hasReplaced(NodeStatus status, String replaces) {
        return replaces.isEmpty()
                || status.getGroups(0).getMembersList().stream()
                        .map(Member::getId)
                        .filter(id -> !id.equals(status.getNode()))
                        .noneMatch(id -> id.equals(replaces) || NodeName.of(id).equals(replaces));
    }

    private Member named(Member place, ConnectedNodes cluster) throws IOException {
        JoinReply members = cluster.ask(NodeClient::members);
        boolean elsewhere = members.getMembersList().stream().anyMatch(member -> !isOnlyHere(member));
        if (elsewhere && isOnlyHere(place)) {
            throw new IllegalArgumentException("the other nodes cannot reach this one at " + place.getAddress()
                    + "; set --address to this machine's address in their network");
        }
        String chosen = cluster.askInTurn(node -> node.nameForNew(name.orElse(""), replaces));
        return place.toBuilder().setId(NodeName.newId(chosen)).build();
    }

    /** Returns whether the node has a loopback address. */
    static boolean isOnlyHere(Member node) {
        return Address.parse(node.getAddress()).isOnlyHere();
    }
}
