package kvstore.cluster.hosting;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.StateSource;
import kvstore.cluster.health.Health;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.SnapshotFetcher;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.Disk;

/**
 * The replicas from which a damaged one can be repaired.
 *
 * @param peers returns the other nodes that may have a replica
 * @param statuses queries nodes, and returns the responses by node ID
 * @param snapshots fails instead of waiting, so that the next source can be tried
 */
public record RepairSources(
        String group,
        Supplier<List<Member>> peers,
        Function<List<Member>, Map<String, NodeStatus>> statuses,
        StateSource snapshots) {
    private static final String NONE_INTACT =
            "no other replica is intact; keep the directories, save the readable keys that are newer than your last"
                    + " backup, and then restore it with 'kv restore'";
    private static final String NONE_REACHABLE =
            "the repair needs an intact replica; start the nodes that are down, or restore a backup if they all"
                    + " report corruption";

    static RepairSources of(String group, Supplier<List<Member>> peers, Contacts contacts, Disk disk) {
        return new RepairSources(
                group,
                peers,
                nodes -> NodeStatuses.of(nodes, contacts),
                new SnapshotFetcher(group, contacts, disk, Optional::empty)::fetchOnce);
    }

    /** A repair from one source. */
    @FunctionalInterface
    public interface Attempt {
        void from(Member source) throws IOException;
    }

    /**
     * Tries the intact replicas, the most advanced first, until an attempt succeeds.
     *
     * @throws IOException with a message for the operator, if none succeeds
     */
    public void tryEach(Attempt attempt) throws IOException {
        List<Member> others = peers.get();
        Map<String, NodeStatus> nodes = statuses.apply(others);
        Map<Member, Long> applied = new LinkedHashMap<>();
        int damaged = 0;
        for (Member peer : others) {
            NodeStatus node = nodes.getOrDefault(peer.getId(), NodeStatus.getDefaultInstance());
            for (GroupStatus replica : node.getGroupsList()) {
                if (replica.getGroup().equals(group) && replica.hasDamage()) {
                    damaged++;
                } else if (replica.getGroup().equals(group)
                        && !replica.getWithoutLog()
                        && Health.of(node).countsForQuorum()
                        && Health.of(replica).isIntact()) {
                    applied.put(peer, replica.getApplied());
                }
            }
        }
        IOException failure = new IOException(damaged == others.size() ? NONE_INTACT : NONE_REACHABLE);
        for (Member source : applied.entrySet().stream()
                .sorted(Map.Entry.<Member, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList()) {
            try {
                attempt.from(source);
                return;
            } catch (IOException e) {
                failure = new IOException(
                        "the repair from " + NodeIds.nameOf(source.getId()) + " has not succeeded yet: "
                                + e.getMessage(),
                        e);
            }
        }
        throw failure;
    }
}
