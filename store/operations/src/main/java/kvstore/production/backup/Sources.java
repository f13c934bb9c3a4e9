package kvstore.production.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;
import org.jspecify.annotations.Nullable;

/**
 * Discovers the nodes that a backup can copy from, and chooses among them. Each status carries the address at which this process reached the
 * node, which differs from the advertised address behind a forwarded port.
 */
final class Sources {
    /** How long to wait for a running replica. A newly created shard briefly has none. */
    private static final Duration REPLICA_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);
    private static final long RETRY_MILLIS = 500;

    /** A node gets a second try, because the cause may be a stored file that a concurrent prune has deleted. */
    private static final int TRIES_PER_NODE = 2;

    private final List<String> given;
    private final Set<String> known;
    private final Login login;
    private final List<ReplicaException> failures = new ArrayList<>();

    Sources(List<String> given, Login login) {
        this.given = given;
        this.known = new LinkedHashSet<>(given);
        this.login = login;
    }

    /** Returns the status of every reachable node. Never empty. */
    List<NodeStatus> statuses() throws IOException {
        IOException failure = null;
        for (String address : List.copyOf(known)) {
            try (NodeClient node = new NodeClient(address, login)) {
                List<NodeStatus> statuses = withForwarded(node.statuses());
                statuses.forEach(status -> known.add(status.getAddress()));
                return statuses;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure == null ? new IOException("no node answers; 'kv cluster status' says why") : failure;
    }

    /** Adds the members that are reachable only at an address that the caller gave. */
    private List<NodeStatus> withForwarded(List<NodeStatus> found) {
        Map<String, NodeStatus> byId = new LinkedHashMap<>();
        found.forEach(status -> byId.put(status.getNode(), status));
        for (String address : given) {
            if (found.stream().noneMatch(status -> status.getAddress().equals(address))) {
                statusAt(address)
                        .filter(status ->
                                status.getCluster().equals(found.get(0).getCluster()))
                        .ifPresent(status -> byId.putIfAbsent(status.getNode(), status));
            }
        }
        return List.copyOf(byId.values());
    }

    private Optional<NodeStatus> statusAt(String address) {
        try (NodeClient node = new NodeClient(address, login)) {
            return Optional.of(
                    node.status(STATUS_TIMEOUT).toBuilder().setAddress(address).build());
        } catch (IOException down) {
            return Optional.empty();
        }
    }

    /** Records a failure, which later choices take into account. */
    void add(ReplicaException failure) {
        failures.add(failure);
    }

    /**
     * Chooses the replica from which to copy a group. Avoids the nodes that have failed repeatedly, for whichever group.
     *
     * @param nodes recent statuses; if they have no running replica, this method waits for one
     * @throws ReplicaException the group's last failure, if it has used up its tries
     */
    NodeStatus choose(List<NodeStatus> nodes, String group, @Nullable String preferred) throws IOException {
        List<NodeStatus> running = replicas(nodes, group, preferred);
        List<NodeStatus> replicas = running.isEmpty() ? awaitReplicas(group, preferred) : running;
        List<ReplicaException> ofGroup = failures.stream()
                .filter(failure -> failure.group().equals(group))
                .toList();
        if (ofGroup.size() > TRIES_PER_NODE * replicas.size()) {
            throw ofGroup.getLast();
        }
        List<String> failed = failures.stream().map(ReplicaException::node).toList();
        return Collections.min(
                replicas,
                Comparator.comparingInt(node -> Collections.frequency(failed, node.getNode()) / TRIES_PER_NODE));
    }

    /** Waits until a group has a running replica, and returns its replicas as {@link #replicas} does. Never empty. */
    private List<NodeStatus> awaitReplicas(String group, @Nullable String preferred) throws IOException {
        long started = System.nanoTime();
        while (true) {
            List<NodeStatus> replicas = replicas(statuses(), group, preferred);
            if (!replicas.isEmpty()) {
                return replicas;
            }
            if (System.nanoTime() - started > REPLICA_TIMEOUT.toNanos()) {
                throw new IOException("no reachable node has a replica of one shard; check 'kv cluster status', and"
                        + " behind forwarded ports give --connect the address of every node");
            }
            RetryDelay.millis(RETRY_MILLIS, "the nodes were asked again");
        }
    }

    /** Returns the nodes with a running replica of a group: the preferred node, then followers, then the leader. */
    private static List<NodeStatus> replicas(List<NodeStatus> nodes, String group, @Nullable String preferred) {
        return nodes.stream()
                .filter(node -> roleOf(node, group).isPresent())
                .sorted(Comparator.comparing(
                                (NodeStatus node) -> !node.getNode().equals(preferred))
                        .thenComparing(node -> roleOf(node, group).equals(Optional.of(GroupStatus.Role.LEADER)))
                        .thenComparing(NodeStatus::getNode))
                .toList();
    }

    private static Optional<GroupStatus.Role> roleOf(NodeStatus node, String group) {
        return node.getGroupsList().stream()
                .filter(status -> status.getGroup().equals(group))
                .map(GroupStatus::getRole)
                .filter(role -> role != GroupStatus.Role.STOPPED && role != GroupStatus.Role.UNKNOWN)
                .findFirst();
    }
}
