package kvstore.admin.cluster;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.cluster.health.Health;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.state.RestorePhase;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.RestoreState;

/** Formats a cluster's state as a table or as JSON. */
public final class ClusterReport {
    private static final Gson GSON = new GsonBuilder().serializeNulls().create();
    private static final String FURTHER = " %10s %12s  %s";

    private static final int LEAST_NAME = 5;
    private static final int LEAST_ADDRESS = 21;

    private final ClusterState state;
    private final List<MembershipConflict> conflicts;

    ClusterReport(ClusterState state, List<MembershipConflict> conflicts) {
        this.state = state;
        this.conflicts = conflicts;
    }

    public static ClusterReport of(ClusterState state) {
        return new ClusterReport(state, List.of());
    }

    /** Queries the nodes, and also checks that the replicas of each group agree about its members. */
    public static ClusterReport withMembershipCheck(ClusterNodes nodes) throws IOException, InterruptedException {
        ClusterState state = nodes.state();
        return new ClusterReport(state, MembershipConflict.find(state, nodes));
    }

    /** Returns each node's HTTP address by name; an empty string if the node has none or is unreachable. */
    public SortedMap<String, String> httpAddresses() {
        SortedMap<String, String> addresses = new TreeMap<>();
        state.nodes()
                .forEach(node -> addresses.put(
                        node.name(),
                        node.status().map(NodeStatus::getHttpAddress).orElse("")));
        return addresses;
    }

    /** Returns the id of the cluster, or an empty string if no node is reachable. */
    public String clusterId() {
        return state.nodes().stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatus::getCluster)
                .findFirst()
                .orElse("");
    }

    /** Returns a header and one row per node. */
    public List<String> table() {
        String format = "%-" + widest(NodeState::name, LEAST_NAME) + "s %-" + widest(NodeState::address, LEAST_ADDRESS)
                + "s " + (state.isDivided() ? "%-14s" : "%-9s") + " %7s %9s %8s %6s";
        List<String> lines = new ArrayList<>();
        String place = state.isDivided() ? counts("leads", "copies") : "role";
        boolean isWide = isOperated();
        String zone = state.zones().isEmpty() ? "" : "  %-" + widest(NodeState::zone, "zone".length()) + "s";
        lines.add(String.format(Locale.ROOT, format, "node", "address", place, "behind", "disk", "up", "redis")
                + String.format(Locale.ROOT, zone, "zone")
                + (isWide ? String.format(Locale.ROOT, FURTHER, "disk free", "certificate", "version") : ""));
        for (NodeState node : state.nodes()) {
            String line = node.status()
                    .filter(status -> status.getGroupsCount() > 0)
                    .map(status -> String.format(
                                    Locale.ROOT,
                                    format,
                                    node.name(),
                                    node.address(),
                                    placeOf(node),
                                    state.behind(node),
                                    ByteSize.rounded(status.getDiskBytes()),
                                    since(status.getUpMillis()),
                                    redisPort(status))
                            + String.format(Locale.ROOT, zone, Escaping.visible(node.zone()))
                            + (isWide ? further(status) : ""))
                    .orElseGet(() -> String.format(
                            Locale.ROOT, format, node.name(), node.address(), absence(node), "", "", "", ""));
            lines.add(line);
        }
        lines.replaceAll(String::stripTrailing);
        List<String> etcdUrls = state.nodes().stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatus::getEtcdUrl)
                .filter(url -> !url.isEmpty())
                .toList();
        if (!etcdUrls.isEmpty()) {
            lines.add("etcd endpoints: " + String.join(",", etcdUrls));
        }
        Optional<Instant> backup = ClusterWarnings.lastBackup(state);
        if (isWide || backup.isPresent()) {
            lines.add("last backup: "
                    + backup.map(last -> since(Math.max(
                                            0,
                                            Duration.between(last, Instant.now())
                                                    .toMillis())) + " ago")
                            .orElse("none"));
        }
        return lines;
    }

    /** Returns whether the cluster uses TLS, HTTP endpoints or mixed versions, which add columns to the table. */
    private boolean isOperated() {
        List<NodeStatus> all =
                state.nodes().stream().flatMap(node -> node.status().stream()).toList();
        return all.stream()
                        .anyMatch(status -> status.getCertificateExpirySeconds() > 0
                                || !status.getHttpAddress().isEmpty())
                || all.stream().map(NodeStatus::getSoftware).distinct().count() > 1;
    }

    private static String further(NodeStatus status) {
        long size = status.getDiskSizeBytes();
        long expiry = status.getCertificateExpirySeconds();
        return String.format(
                Locale.ROOT,
                FURTHER,
                size == 0 ? "" : Math.round(100.0 * status.getDiskFreeBytes() / size) + " %",
                expiry == 0
                        ? "none"
                        : Duration.between(Instant.now(), Instant.ofEpochSecond(expiry))
                                        .toDays() + " days",
                status.getSoftware());
    }

    private static String absence(NodeState node) {
        if (node.place() == NodeState.Place.HERE_AND_DAMAGED) {
            return "damaged";
        }
        if (node.place() == NodeState.Place.GONE) {
            return "gone";
        }
        if (node.isStopped()) {
            return "stopped";
        }
        return node.place() == NodeState.Place.HERE_AND_PAUSED ? "paused" : "silent";
    }

    private int widest(Function<NodeState, String> cell, int least) {
        return state.nodes().stream()
                .mapToInt(node -> cell.apply(node).length())
                .reduce(least, Math::max);
    }

    private String placeOf(NodeState node) {
        return state.isDivided()
                ? counts(
                        Long.toString(node.leads()),
                        Integer.toString(node.groups().size()))
                : role(node.groups().get(0));
    }

    private static String counts(String leads, String copies) {
        return String.format(Locale.ROOT, "%-7s %6s", leads, copies);
    }

    private static String role(GroupStatus group) {
        return group.getRole().name().toLowerCase(Locale.ROOT);
    }

    private static String redisPort(NodeStatus status) {
        String address = status.getRedisAddress();
        return address.substring(address.lastIndexOf(':') + 1);
    }

    private static String since(long millis) {
        Duration up = Duration.ofMillis(millis);
        if (up.toDays() >= 2) {
            return up.toDays() + " days";
        }
        if (up.toHours() >= 1) {
            return up.toHours() + " h";
        }
        return up.toMinutes() >= 1 ? up.toMinutes() + " min" : up.toSeconds() + " s";
    }

    /** Returns the line that states the oldest release to which the cluster can return. */
    public String rollback() {
        return state.version().map(ClusterReport::rollback).orElse("rollback: unknown");
    }

    /** Returns that line for a given version and hold. */
    public static String rollback(FormatStatus version) {
        return "rollback: to " + Escaping.visible(version.getOldestRelease()) + " or later; format changes are "
                + (version.getHeld() ? "held" : "automatic");
    }

    /** Returns the line that states how many further failures the cluster survives. */
    public String tolerance() {
        return "tolerates: " + FaultTolerance.of(state).describe();
    }

    /** Returns the problems, each with a suggested action. */
    public List<String> problems() {
        return Stream.concat(
                        conflicts.stream().map(conflict -> conflict.describe(state)),
                        ClusterProblems.of(state).stream())
                .toList();
    }

    /** Returns the warnings, each with a suggested action. */
    public List<String> warnings() {
        return ClusterWarnings.of(state, Instant.now());
    }

    /** Returns a hint if a healthy cluster has only two nodes, and so lacks fault tolerance. */
    public Optional<String> hint() {
        if (state.isDivided() || state.nodes().size() != 2 || !problems().isEmpty()) {
            return Optional.empty();
        }
        return state.nodes().stream()
                .flatMap(node -> node.groups().stream())
                .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                .findFirst()
                .map(group -> (group.getSparesCount() == 0
                                ? "there are two voters, so the cluster is unavailable while either is down"
                                : "only " + NodeName.of(group.getLeader())
                                        + " votes: the cluster is unavailable while it is down,"
                                        + " and losing its disk loses the newest writes")
                        + "; 'kv cluster add' adds a third node");
    }

    /** Returns a JSON array with one object per node. */
    public String json() {
        FaultTolerance tolerance = FaultTolerance.of(state);
        return GSON.toJson(
                state.nodes().stream().map(node -> fields(node, tolerance)).toList());
    }

    private List<Map<String, String>> brokenLinksFrom(NodeState node) {
        return state.linkFaults().stream()
                .filter(fault -> fault.getSource().equals(node.self().getId()))
                .map(ClusterReport::linkFields)
                .toList();
    }

    private static Map<String, String> linkFields(LinkFault fault) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("to", NodeName.of(fault.getTarget()));
        fields.put("port", fault.getPort().name().toLowerCase(Locale.ROOT));
        fields.put("address", fault.getAddress());
        fields.put("cause", fault.getCause().name().toLowerCase(Locale.ROOT));
        return fields;
    }

    /** Role, leader and applied entries are those of the first Raft group, which is on every node. */
    private Map<String, Object> fields(NodeState node, FaultTolerance tolerance) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", node.name());
        fields.put("address", node.address());
        fields.put("pid", node.pid().isPresent() ? node.pid().getAsLong() : null);
        fields.put("leads", node.leads());
        node.groups().stream().findFirst().ifPresent(first -> {
            NodeStatus status = node.status().orElseThrow();
            fields.put("copies", node.groups().size());
            fields.put("redis_address", status.getRedisAddress());
            if (!status.getEtcdUrl().isEmpty()) {
                fields.put("etcd_url", status.getEtcdUrl());
            }
            fields.put("role", role(first));
            fields.put("leader", NodeName.of(first.getLeader()));
            fields.put("applied", first.getApplied());
            fields.put("behind", state.behind(node));
            fields.put("zone", status.getZone());
            fields.put("disk_bytes", status.getDiskBytes());
            fields.put("up_millis", status.getUpMillis());
            fields.put("cut_off", node.cutOff().stream().map(NodeName::of).toList());
            fields.put("broken_links", brokenLinksFrom(node));
            fields.put("at_risk", new GroupRisks(state).ledBy(node));
            fields.put(
                    "damaged_files",
                    node.groups().stream()
                            .filter(GroupStatus::hasDamage)
                            .map(replica -> replica.getDamage().getFile())
                            .toList());
            fields.put("disk_stalled", Health.of(status).diskStalled());
            fields.put("joining", node.isJoining());
            fields.put(
                    "membership_conflicts",
                    conflicts.stream()
                            .filter(conflict ->
                                    conflict.node().equals(node.self().getId()))
                            .map(conflict -> state.nameOf(conflict.replica().getGroup()))
                            .toList());
            fields.put(
                    "unresolved_transactions",
                    node.groups().stream()
                            .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                            .mapToLong(GroupStatus::getUnresolvedTransactions)
                            .sum());
            fields.put(
                    "oldest_lock_millis",
                    node.groups().stream()
                            .mapToLong(GroupStatus::getOldestLockMillis)
                            .max()
                            .orElse(0));
            fields.put("version", status.getSoftware());
            fields.put("http_address", status.getHttpAddress());
            fields.put("disk_free_bytes", status.getDiskFreeBytes());
            fields.put("index_bytes", status.getIndexBytes());
            fields.put("max_heap_bytes", status.getMaxHeapBytes());
            fields.put("certificate_expiry_seconds", status.getCertificateExpirySeconds());
            fields.put("last_backup_seconds", status.getLastBackupSeconds());
            fields.put("warnings", ClusterWarnings.ofNode(status, state));
        });
        Optional<FormatStatus> version = state.version();
        fields.put(
                "rollback_release", version.map(FormatStatus::getOldestRelease).orElse(null));
        fields.put(
                "rollback_log_version",
                version.map(FormatStatus::getRequiredLogVersion).orElse(null));
        RestorePhase phase = state.restore().map(RestorePhase::of).orElse(RestorePhase.SERVING);
        fields.put("restore_phase", phase.name().toLowerCase(Locale.ROOT));
        state.restore().filter(RestoreState::hasPlan).ifPresent(restore -> {
            fields.put("restoring_backup", restore.getPlan().getBackupName());
            fields.put("restored_keys", restore.getKeys());
        });
        fields.put("format_held", version.map(FormatStatus::getHeld).orElse(false));
        fields.put("tolerated_node_failures", tolerance.nodes());
        fields.put(
                "tolerated_zone_failures",
                tolerance.zones().isPresent() ? tolerance.zones().getAsInt() : null);
        return fields;
    }
}
