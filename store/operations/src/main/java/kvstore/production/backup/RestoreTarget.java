package kvstore.production.backup;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.Login;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;

/**
 * The connections to a cluster that is being restored. Routes each call to its group's leader, and retries it through
 * failovers and replica moves, so calls must be idempotent.
 *
 * <p><b>Threads.</b> Thread-safe; the methods block.
 */
final class RestoreTarget implements Closeable {
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);
    private static final long RETRY_MILLIS = 250;

    private final Login login;

    // Guarded by this.
    private final Sources nodes;
    private final Map<String, NodeClient> clientsByAddress = new HashMap<>();
    private final Map<String, NodeClient> leadersByGroup = new HashMap<>();

    /** An idempotent call. */
    @FunctionalInterface
    interface Call<T> {
        T on(NodeClient node) throws IOException;
    }

    RestoreTarget(String addresses, Login login) {
        this.login = login;
        this.nodes = new Sources(List.of(addresses.split(",", -1)), login);
    }

    /** Returns the status of every reachable node. Never empty. */
    synchronized List<NodeStatus> statuses() throws IOException {
        return nodes.statuses();
    }

    /** Returns a group's state, without changing it. */
    RestoreReply read(String group) throws IOException {
        RestoreRequest request = RestoreRequest.newBuilder().setGroup(group).build();
        return call(group, node -> node.restore(request));
    }

    /** Applies a step to a group, and returns the group's state afterwards. */
    RestoreReply apply(String group, RestoreStep.Builder step) throws IOException {
        RestoreRequest request =
                RestoreRequest.newBuilder().setGroup(group).setStep(step).build();
        return call(group, node -> node.restore(request));
    }

    <T> T call(String group, Call<T> call) throws IOException {
        long started = System.nanoTime();
        while (true) {
            try {
                return call.on(leaderOf(group));
            } catch (IOException e) {
                boolean isDenied = e instanceof RefusedException refused && refused.reason() == Reason.DENIED;
                if (isDenied || System.nanoTime() - started > RETRY_TIMEOUT.toNanos()) {
                    throw e;
                }
                forgetLeader(group);
                RetryDelay.millis(RETRY_MILLIS, "the restore was complete");
            }
        }
    }

    private synchronized void forgetLeader(String group) {
        leadersByGroup.remove(group);
    }

    /** Falls back to another replica, which forwards the call, if this process cannot reach the leader. */
    private synchronized NodeClient leaderOf(String group) throws IOException {
        NodeClient known = leadersByGroup.get(group);
        if (known != null) {
            return known;
        }
        String address = statuses().stream()
                .flatMap(node -> replicaOn(node, group).map(replica -> Map.entry(node.getAddress(), replica)).stream())
                .max(Map.Entry.comparingByValue(Comparator.comparingLong(GroupStatus::getTerm)
                        .thenComparing(replica -> replica.getRole() == GroupStatus.Role.LEADER)))
                .orElseThrow(() ->
                        new IOException("no reachable node has a replica of one shard; check 'kv cluster status'"))
                .getKey();
        NodeClient leader = clientsByAddress.computeIfAbsent(address, at -> new NodeClient(at, login));
        leadersByGroup.put(group, leader);
        return leader;
    }

    private static Optional<GroupStatus> replicaOn(NodeStatus node, String group) {
        return node.getGroupsList().stream()
                .filter(replica -> replica.getGroup().equals(group) && replica.getRole() != GroupStatus.Role.STOPPED)
                .findFirst();
    }

    @Override
    public synchronized void close() {
        clientsByAddress.values().forEach(NodeClient::close);
    }
}
