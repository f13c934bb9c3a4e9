package kvstore.cluster.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import kvstore.StoreStats;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.peers.DiskFullState;
import kvstore.cluster.peers.Neighbour;
import kvstore.cluster.placement.LeadershipTransfer;
import kvstore.cluster.placement.ShutdownLeadershipTransfer;
import kvstore.cluster.ratis.NoMetrics;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Durations;

/** The in-process monitoring and control interface of a running node. Thread-safe. */
public final class NodeControl {

    private final HostedGroups groups;
    private final StatusReport status;
    private final DiskFullState room;
    private final LeadershipTransfer leadership;
    private final ExtensionHost extension;
    private final Map<String, IntSupplier> servers = new ConcurrentHashMap<>();

    /**
     * Metrics of one local replica.
     *
     * @param term the current term, or 0 if no leader is known
     * @param behind the replication lag: log entries that some node has and this replica has not applied
     */
    public record Group(String id, long term, long behind, long waitingBytes, boolean differs, Durations commits) {}

    NodeControl(HostedGroups groups, StatusReport status, DiskFullState room, LeadershipTransfer leadership) {
        this.groups = groups;
        this.status = status;
        this.room = room;
        this.leadership = leadership;
        this.extension = groups.first().service().extensionHost();
    }

    /** Returns the interface for the server of the etcd API. */
    public ExtensionHost extension() {
        return extension;
    }

    /** Sets the URL for etcd clients that the node reports in its status. */
    public void servesEtcdAt(String url) {
        status.servesEtcdAt(url);
    }

    /** Adds a server's connections to {@link #connections}. */
    public void counts(String protocol, IntSupplier connections) {
        servers.put(protocol, connections);
    }

    /** Returns the cluster's settings from the locally applied state. Each change produces a new map instance. */
    public Map<String, ByteString> settings() {
        return groups.first().member().settings();
    }

    /**
     * Returns whether the settings have caught up since this process started. Until then they come from SSTables and
     * may be days old.
     */
    public boolean knowsSettings() {
        return groups.first().neighbours().freshness().staleness().isPresent();
    }

    /** Returns whether this node had all committed settings a few seconds ago. False while it cannot reach a quorum. */
    public boolean hasRecentSettings() {
        return isCaughtUp(groups.first());
    }

    /**
     * Staleness is measured twice a second. By default, a replica that is less than 5 seconds stale counts as caught
     * up.
     */
    private static boolean isCaughtUp(HostedGroup group) {
        Duration maxStaleness = group.member().timing().unreachableTimeout().plusSeconds(2);
        return group.neighbours()
                .freshness()
                .staleness()
                .filter(age -> age.compareTo(maxStaleness) < 0)
                .isPresent();
    }

    /** Returns why the node is not ready for clients; empty if every local replica has a leader, has caught up, and awaits no restore. */
    public Optional<String> notReady() {
        for (HostedGroup group : groups.all()) {
            if (group.member().leader().isEmpty()) {
                return Optional.of(group.quorum().describe());
            }
            if (!isCaughtUp(group)) {
                return Optional.of("this node has not caught up with the others");
            }
            if (group.member().isRestoring()) {
                return Optional.of("the cluster serves no clients until a restore is complete");
            }
        }
        return Optional.empty();
    }

    public List<Group> groups() {
        return groups.all().stream().map(NodeControl::stats).toList();
    }

    private static Group stats(HostedGroup group) {
        GroupMember member = group.member();
        long end = group.neighbours().current().stream()
                .mapToLong(Neighbour::lastIndex)
                .reduce(member.committed(), Math::max);
        return new Group(
                group.id(),
                member.leader().isPresent() ? member.term() : 0,
                Math.max(0, end - Math.max(0, member.applied())),
                member.waitingBytes(),
                !group.consistency().trouble().isEmpty(),
                member.commits());
    }

    /** Returns the store statistics of all local replicas. */
    public List<StoreStats> stores() throws IOException {
        List<StoreStats> all = new ArrayList<>();
        for (HostedGroup group : groups.all()) {
            all.add(group.member().use(GroupStore::stats));
        }
        return all;
    }

    /** Returns the number of bytes that the scrub has verified since the node started. */
    public long scrubbedBytes() {
        return groups.scrubber().scrubbedBytes();
    }

    /** Returns the fsync latency of the Raft logs. */
    public Durations forces() {
        return NoMetrics.FORCES;
    }

    /** Returns the round-trip times to the other nodes, by node name. */
    public Map<String, Durations> roundTrips() {
        return groups.first().neighbours().current().stream()
                .collect(Collectors.toMap(
                        other -> NodeName.of(other.member().getId()), Neighbour::roundTrips, (one, same) -> one));
    }

    /** Returns the number of open connections, by protocol. */
    public Map<String, Integer> connections() {
        return servers.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, server -> server.getValue().getAsInt()));
    }

    /** Returns the disk-full state, which the caller is expected to update. */
    public DiskFullState room() {
        return room;
    }

    /** Sets a callback that adds fields to each status report. */
    public void addToStatus(Consumer<NodeStatus.Builder> more) {
        status.add(more);
    }

    /**
     * Transfers leadership to the node with an ID or a name. Blocks.
     *
     * @throws IllegalArgumentException if that node cannot lead now
     */
    public void moveLeader(String node) throws IOException {
        var _ = leadership.move(MoveLeaderRequest.newBuilder().setNode(node).build());
    }

    /** Transfers all leadership to other nodes before shutdown, so that clients do not wait for an election. */
    public void handOver() {
        ShutdownLeadershipTransfer.of(groups.all());
    }
}
