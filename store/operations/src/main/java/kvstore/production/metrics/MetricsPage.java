package kvstore.production.metrics;

import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.health.Health;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeControl;
import kvstore.cluster.state.RestorePhase;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Durations;
import kvstore.net.http.PageServer.Page;

/**
 * Renders a node's Prometheus endpoint, {@code /metrics}. Labels never contain keys, users or clients. Not thread-safe.
 */
public final class MetricsPage {
    private static final String PREFIX = "kvstore_";

    /** Length of the group id prefix in labels; enough to distinguish the groups of a cluster. */
    private static final int GROUP_LETTERS = 8;

    private final PrometheusRegistry java = new PrometheusRegistry();
    private final ClusterNode node;
    private final RequestMetrics requests;
    private final LeaderChanges leaders;

    public MetricsPage(ClusterNode node, RequestMetrics requests, LeaderChanges leaders) {
        this.node = node;
        this.requests = requests;
        this.leaders = leaders;
        JvmBufferPoolMetrics.builder().register(java);
        JvmMemoryMetrics.builder().register(java);
        JvmGarbageCollectorMetrics.builder().register(java);
        JvmThreadsMetrics.builder().register(java);
        ProcessMetrics.builder().register(java);
    }

    /** Renders the current metrics. */
    public Page make() throws IOException {
        Scrape page = new Scrape(PREFIX);
        page.addAll(java);
        NodeStatus status = node.status();
        addStatus(page, status);
        addLocks(page, status.getGroupsList());
        addCommitStalls(page, status.getGroupsList());
        addDamage(page, status.getGroupsList());
        addGroups(page, node.control().groups());
        addRequests(page);
        addMachine(page, node.control());
        return page.render();
    }

    /** Returns only {@code kvstore_has_leader}, for a caller whose login cannot be verified without a quorum. */
    public static Page healthOnly(NodeControl control) {
        Scrape page = new Scrape(PREFIX);
        addHasLeader(page, control.groups());
        return page.render();
    }

    private static void addStatus(Scrape page, NodeStatus status) {
        page.gauge("info", "Always 1.", Map.of(Labels.of("version", status.getSoftware()), 1));
        page.gauge("store_bytes", "Total size of this node's files.", status.getDiskBytes());
        page.gauge(
                "index_bytes", "Heap that the indexes and filters of this node's tables take.", status.getIndexBytes());
        page.gauge("max_heap_bytes", "The limit of this node's heap.", status.getMaxHeapBytes());
        page.gauge(
                "disk_stalled",
                "1 while an fsync or a read of one of this node's replicas is long overdue.",
                Health.of(status).diskStalled() ? 1 : 0);
        RestorePhase phase = RestorePhase.of(status.getGroups(0).getRestore());
        page.gauge(
                "restore_phase",
                "1 for the cluster's phase: waiting for a restore, restoring, or serving clients.",
                Stream.of(RestorePhase.values())
                        .collect(Collectors.toMap(
                                each -> Labels.of("phase", each.name().toLowerCase(Locale.ROOT)),
                                each -> each == phase ? 1 : 0)));
        page.gauge(
                "last_backup_timestamp_seconds",
                "Time of the last backup known to this node; 0 if none.",
                status.getLastBackupSeconds());
        if (status.getDiskSizeBytes() > 0) {
            page.gauge("disk_free_bytes", "Free disk space available to this node.", status.getDiskFreeBytes());
            page.gauge(
                    "disk_size_bytes",
                    "Size of the file system that holds this node's data.",
                    status.getDiskSizeBytes());
        }
        if (status.getCertificateExpirySeconds() > 0) {
            page.gauge(
                    "certificate_expiry_timestamp_seconds",
                    "Earliest expiry time in this node's certificate chain.",
                    status.getCertificateExpirySeconds());
        }
    }

    private static void addCommitStalls(Scrape page, List<GroupStatus> groups) {
        page.gauge(
                "commit_stall_seconds",
                "Time for which this leader has committed nothing although writes wait; 0 on a follower.",
                groups.stream()
                        .collect(Collectors.toMap(
                                group -> labelOf(group.getGroup()), group -> group.getCommitStallMillis() / 1e3)));
    }

    private static void addLocks(Scrape page, List<GroupStatus> groups) {
        page.gauge(
                "unresolved_transactions",
                "Transactions across shards that hold locks in this replica.",
                groups.stream()
                        .collect(Collectors.toMap(
                                group -> labelOf(group.getGroup()), GroupStatus::getUnresolvedTransactions)));
        page.gauge(
                "oldest_lock_seconds",
                "Age of the oldest lock of such a transaction; 0 on a follower.",
                groups.stream()
                        .collect(Collectors.toMap(
                                group -> labelOf(group.getGroup()), group -> group.getOldestLockMillis() / 1e3)));
    }

    private void addDamage(Scrape page, List<GroupStatus> groups) {
        page.gauge(
                "replica_damaged",
                "1 while a file of this replica is known to be corrupt.",
                groups.stream()
                        .collect(Collectors.toMap(
                                group -> labelOf(group.getGroup())
                                        .add("file", group.getDamage().getFile()),
                                group -> group.hasDamage() ? 1 : 0)));
        page.counter(
                "replica_repairs",
                "Repairs of this replica after corruption.",
                groups.stream().collect(Collectors.toMap(group -> labelOf(group.getGroup()), GroupStatus::getRepairs)));
        page.counter(
                "scrubbed_bytes",
                "Table bytes that the background scrub has verified.",
                Map.of(Labels.EMPTY, node.control().scrubbedBytes()));
    }

    private static void addHasLeader(Scrape page, List<NodeControl.Group> groups) {
        page.gauge(
                "has_leader",
                "1 if this node knows a leader of the group.",
                byGroup(groups, group -> group.term() > 0 ? 1 : 0));
    }

    private void addGroups(Scrape page, List<NodeControl.Group> groups) {
        addHasLeader(page, groups);
        page.gauge(
                "entries_behind",
                "Raft log entries that this node has not applied yet.",
                byGroup(groups, NodeControl.Group::behind));
        page.counter(
                "leader_changes",
                "Leader changes observed by this node.",
                byGroup(groups, group -> leaders.of(group.id())));
        page.gauge(
                "waiting_write_bytes",
                "Size of the writes queued for the Raft log.",
                groups.stream().mapToLong(NodeControl.Group::waitingBytes).sum());
        page.gauge(
                "replicas_differ",
                "Raft groups whose replicas differ.",
                groups.stream().filter(NodeControl.Group::differs).count());
        page.histogram(
                "commit_duration_seconds",
                "Latency from proposing a log entry to applying it.",
                Map.of(
                        Labels.EMPTY,
                        groups.stream().map(NodeControl.Group::commits).toList()));
    }

    private static Map<Labels, Number> byGroup(
            List<NodeControl.Group> groups, Function<NodeControl.Group, Number> stat) {
        return groups.stream().collect(Collectors.toMap(group -> labelOf(group.id()), stat));
    }

    private static Labels labelOf(String group) {
        return Labels.of("group", group.substring(0, GROUP_LETTERS));
    }

    private void addRequests(Scrape page) {
        Map<Labels, List<Durations>> durations = new HashMap<>();
        requests.protocols()
                .forEach((protocol, stats) -> Map.of(
                                "get",
                                stats.gets(),
                                "write",
                                stats.writes(),
                                "scan",
                                stats.scans(),
                                "other",
                                stats.other())
                        .forEach((operation, taken) -> durations.put(
                                Labels.of("protocol", protocol, "operation", operation), List.of(taken))));
        page.histogram("request_duration_seconds", "Latency of client requests to this node.", durations);
        page.counter(
                "requests_failed",
                "Requests that failed.",
                requests.failures().entrySet().stream()
                        .collect(Collectors.toMap(
                                failed -> Labels.of(
                                        "reason", failed.getKey().name().toLowerCase(Locale.ROOT)),
                                Map.Entry::getValue)));
        page.counter(
                "transactions",
                "Transactions that read and wrote data, by the outcome of their commit.",
                requests.transactions().entrySet().stream()
                        .collect(Collectors.toMap(
                                outcome -> Labels.of("outcome", outcome.getKey()), Map.Entry::getValue)));
    }

    private static void addMachine(Scrape page, NodeControl control) throws IOException {
        page.histogram(
                "fsync_duration_seconds",
                "Latency of Raft log fsyncs.",
                Map.of(Labels.EMPTY, List.of(control.forces())));
        page.histogram(
                "peer_round_trip_seconds",
                "Round-trip time to another node.",
                control.roundTrips().entrySet().stream()
                        .collect(Collectors.toMap(
                                trip -> Labels.of("node", trip.getKey()), trip -> List.of(trip.getValue()))));
        page.gauge(
                "connections",
                "Open connections, those of other nodes included.",
                control.connections().entrySet().stream()
                        .collect(Collectors.toMap(open -> Labels.of("protocol", open.getKey()), Map.Entry::getValue)));
        long stalledMillis = control.stores().stream()
                .mapToLong(store -> store.value("writers_held").orElse(0)
                        + store.value("writers_slowed").orElse(0))
                .sum();
        page.counter(
                "write_stall_seconds",
                "How long writes waited for flushes and compactions.",
                Map.of(Labels.EMPTY, stalledMillis / 1e3));
    }
}
