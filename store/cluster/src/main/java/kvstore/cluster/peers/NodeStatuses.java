package kvstore.cluster.peers;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.Address;

/** Queries the status of the nodes at given addresses. */
public final class NodeStatuses {
    private static final Executor ASKING = BackgroundThreads.named("kvstore-inquiry");

    private NodeStatuses() {}

    /** Returns the statuses of the nodes that respond. Queries run in parallel, because some may time out. */
    public static List<NodeStatus> at(Collection<String> addresses, Contacts contacts) {
        return at(addresses, contacts, status -> {});
    }

    private static List<NodeStatus> at(Collection<String> addresses, Contacts contacts, Consumer<NodeStatus> listener) {
        return addresses.stream()
                .filter(address -> !contacts.partitions().has(address))
                .map(address -> CompletableFuture.supplyAsync(() -> at(address, contacts), ASKING))
                .map(query -> query.thenApply(status -> {
                    status.ifPresent(listener);
                    return status;
                }))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the statuses of the members that respond, by ID. */
    public static Map<String, NodeStatus> of(Collection<Member> members, Contacts contacts) {
        return of(members, contacts, status -> {});
    }

    /** Like {@link #of(Collection, Contacts)}, but also passes each response to a thread-safe listener as it arrives. */
    public static Map<String, NodeStatus> of(
            Collection<Member> members, Contacts contacts, Consumer<NodeStatus> listener) {
        Set<String> ids = members.stream().map(Member::getId).collect(Collectors.toSet());
        return at(members.stream().map(Member::getAddress).distinct().toList(), contacts, listener).stream()
                .filter(status -> ids.contains(status.getNode())) // another node may have the address by now
                .collect(Collectors.toMap(NodeStatus::getNode, status -> status, (one, same) -> one));
    }

    private static Optional<NodeStatus> at(String address, Contacts contacts) {
        if (!Address.parse(address).takesConnections()) {
            return Optional.empty();
        }
        try (PeerClient node = new PeerClient(address, contacts.login())) {
            return Optional.of(node.status(contacts.timing().unreachableTimeout()));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Returns whether a node's join is in progress. */
    public static boolean isJoining(NodeStatus status) {
        return status.getJoin().getPhase() == JoinStatus.Phase.JOINING;
    }

    /**
     * Returns the groups whose data a node has. It may also be a voter of groups that it has not started or has
     * received no data for.
     */
    public static Set<String> copiesOf(NodeStatus status) {
        return status.getGroupsList().stream()
                .filter(group -> !group.getWithoutLog())
                .map(GroupStatus::getGroup)
                .collect(Collectors.toSet());
    }

    /** Returns the node with both of its addresses. */
    public static Member memberOf(NodeStatus status) {
        return Member.newBuilder()
                .setId(status.getNode())
                .setAddress(status.getAddress())
                .setLogAddress(status.getLogAddress())
                .build();
    }
}
