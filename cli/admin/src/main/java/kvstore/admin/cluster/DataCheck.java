package kvstore.admin.cluster;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.Login;

/**
 * Replica consistency check: all replicas of a group compute a checksum at the same log index.
 *
 * <p>A replica that is created during the check may start after that index, and then never produces the checksum. The
 * request is therefore retried if a replica has passed the index, but is not computing the checksum.
 */
public final class DataCheck {
    private static final long LOOK_MILLIS = 50;
    private static final long AGAIN_MILLIS = 5_000;

    private final ClusterNodes nodes;
    private final Checksums checksums;
    private final long againMillis;

    /** For each group, the log index at which its replicas are compared. */
    private final Map<String, Long> entries = new HashMap<>();

    /** Starts the checksum computation on all replicas of a group. */
    @FunctionalInterface
    interface Checksums {
        /** Returns the log index at which the checksum is computed. */
        long take(NodeState through, String group) throws IOException;
    }

    DataCheck(ClusterNodes nodes, Checksums checksums, long againMillis) {
        this.nodes = nodes;
        this.checksums = checksums;
        this.againMillis = againMillis;
    }

    /**
     * Returns the replicas' checksums for each group, starting with the cluster's first group. All nodes must be
     * running, and no replica may be damaged.
     */
    public static List<List<Checksum>> checksumsOf(ClusterNodes nodes) throws IOException, InterruptedException {
        Login login = nodes.login();
        return new DataCheck(nodes, (through, group) -> take(through, login, group), AGAIN_MILLIS).compare();
    }

    private static long take(NodeState through, Login login, String group) throws IOException {
        try (NodeClient client = new NodeClient(through.address(), login)) {
            return client.takeChecksum(group);
        }
    }

    List<List<Checksum>> compare() throws IOException, InterruptedException {
        List<NodeState> all = allNodes();
        begin(all, checksumsIn(all).keySet());
        long begunNanos = System.nanoTime();
        while (true) {
            all = allNodes();
            requireNoFailedChecksum(all);
            Map<String, List<Checksum>> found = checksumsIn(all);
            found.keySet().retainAll(entries.keySet());
            Set<String> missing = found.entrySet().stream()
                    .filter(group -> !areAllThere(group.getKey(), group.getValue()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toCollection(HashSet::new));
            if (missing.isEmpty()) {
                return List.copyOf(found.values());
            }
            missing.retainAll(skipped(all));
            if (!missing.isEmpty() && System.nanoTime() - begunNanos >= TimeUnit.MILLISECONDS.toNanos(againMillis)) {
                begin(all, missing);
                begunNanos = System.nanoTime();
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /** Returns the groups with a replica that will not produce the newest checksum of its group. */
    private Set<String> skipped(List<NodeState> all) {
        List<GroupStatus> replicas =
                all.stream().flatMap(node -> node.groups().stream()).toList();
        Map<String, Long> newest = new HashMap<>(entries);
        replicas.forEach(replica -> newest.merge(replica.getGroup(), newestChecksum(replica), Math::max));
        return replicas.stream()
                .filter(replica -> {
                    long index = newest.getOrDefault(replica.getGroup(), 0L);
                    return replica.getApplied() >= index && newestChecksum(replica) < index;
                })
                .map(GroupStatus::getGroup)
                .collect(Collectors.toSet());
    }

    private static long newestChecksum(GroupStatus replica) {
        return Math.max(replica.getRunningChecksum(), replica.getChecksum().getIndex());
    }

    private void requireNoFailedChecksum(List<NodeState> all) throws IOException {
        for (NodeState node : all) {
            for (GroupStatus replica : node.groups()) {
                if (replica.getFailedChecksum() >= entries.getOrDefault(replica.getGroup(), Long.MAX_VALUE)) {
                    throw new IOException(node.name() + " cannot read its data: "
                            + (replica.getTrouble().isEmpty() ? "its log names the cause" : replica.getTrouble()));
                }
            }
        }
    }

    private void begin(List<NodeState> all, Collection<String> groups) throws IOException {
        Set<String> left = new HashSet<>(groups);
        for (NodeState node : all) {
            for (GroupStatus group : node.groups()) {
                if (left.remove(group.getGroup())) {
                    entries.put(group.getGroup(), checksums.take(node, group.getGroup()));
                }
            }
        }
    }

    /** Returns the checksums by group, in the order in which the nodes list the groups. */
    private static Map<String, List<Checksum>> checksumsIn(List<NodeState> all) {
        return all.stream()
                .flatMap(node -> node.groups().stream())
                .collect(Collectors.groupingBy(
                        GroupStatus::getGroup,
                        LinkedHashMap::new,
                        Collectors.mapping(GroupStatus::getChecksum, Collectors.toList())));
    }

    /**
     * Returns whether all replicas report a checksum for the same log index. A later index than the requested one is
     * accepted, because another client may have started a check meanwhile.
     */
    private boolean areAllThere(String group, List<Checksum> found) {
        return found.get(0).getIndex() >= entries.getOrDefault(group, 0L)
                && found.stream().mapToLong(Checksum::getIndex).distinct().count() == 1;
    }

    private List<NodeState> allNodes() throws IOException {
        ClusterState state = nodes.state();
        List<NodeState> all = state.nodes();
        String damage = all.stream()
                .flatMap(node -> ClusterProblems.damageOf(node, state).stream())
                .collect(Collectors.joining("; "));
        if (!damage.isEmpty()) {
            throw new IOException(damage);
        }
        Stream<NodeState> silent = all.stream().filter(node -> node.groups().isEmpty());
        String names = silent.map(NodeState::name).collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            throw new IOException(
                    "cannot compare the replicas: no response from " + names + "; run 'kv cluster status' for details");
        }
        return all;
    }
}
