package kvstore.production.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeControl;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Durations;
import kvstore.net.link.PageServer.Page;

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

    private final List<MetricSnapshot> page = new ArrayList<>();

    public MetricsPage(ClusterNode node, RequestMetrics requests, LeaderChanges leaders) {
        this.node = node;
        this.requests = requests;
        this.leaders = leaders;
        JvmMemoryMetrics.builder().register(java);
        JvmGarbageCollectorMetrics.builder().register(java);
        JvmThreadsMetrics.builder().register(java);
        ProcessMetrics.builder().register(java);
    }

    /** Renders the current metrics. */
    public Page make() throws IOException {
        page.clear();
        java.scrape().forEach(page::add);
        addStatus(node.status());
        addGroups(node.control().groups());
        addRequests();
        addMachine(node.control());
        return render(page);
    }

    /** Returns only {@code kvstore_has_leader}, for a caller whose login cannot be verified without a quorum. */
    public static Page healthOnly(NodeControl control) {
        try {
            return render(List.of(hasLeader(control.groups())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Page render(List<MetricSnapshot> metrics) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
        writer.write(text, new MetricSnapshots(metrics));
        return new Page(200, writer.getContentType(), text.toString(StandardCharsets.UTF_8));
    }

    private void addStatus(NodeStatus status) {
        gauge("info", "Always 1.", Map.of(Labels.of("version", status.getSoftware()), 1));
        gauge("store_bytes", "Total size of this node's files.", status.getDiskBytes());
        gauge(
                "last_backup_timestamp_seconds",
                "Time of the last backup known to this node; 0 if none.",
                status.getLastBackupSeconds());
        if (status.getDiskSizeBytes() > 0) {
            gauge("disk_free_bytes", "Free disk space available to this node.", status.getDiskFreeBytes());
            gauge("disk_size_bytes", "Size of the file system that holds this node's data.", status.getDiskSizeBytes());
        }
        if (status.getCertificateExpirySeconds() > 0) {
            gauge(
                    "certificate_expiry_timestamp_seconds",
                    "Earliest expiry time in this node's certificate chain.",
                    status.getCertificateExpirySeconds());
        }
    }

    private static MetricSnapshot hasLeader(List<NodeControl.Group> groups) {
        return gaugeOf(
                "has_leader",
                "1 if this node knows a leader of the group.",
                byGroup(groups, group -> group.term() > 0 ? 1 : 0));
    }

    private void addGroups(List<NodeControl.Group> groups) {
        page.add(hasLeader(groups));
        gauge(
                "entries_behind",
                "Raft log entries that this node has not applied yet.",
                byGroup(groups, NodeControl.Group::behind));
        counter(
                "leader_changes",
                "Leader changes observed by this node.",
                byGroup(groups, group -> leaders.of(group.id())));
        gauge(
                "waiting_write_bytes",
                "Size of the writes queued for the Raft log.",
                groups.stream().mapToLong(NodeControl.Group::waitingBytes).sum());
        gauge(
                "replicas_differ",
                "Raft groups whose replicas differ.",
                groups.stream().filter(NodeControl.Group::differs).count());
        histogram(
                "commit_duration_seconds",
                "Latency from proposing a log entry to applying it.",
                Map.of(
                        Labels.EMPTY,
                        groups.stream().map(NodeControl.Group::commits).toList()));
    }

    private static Map<Labels, Number> byGroup(
            List<NodeControl.Group> groups, Function<NodeControl.Group, Number> stat) {
        return groups.stream()
                .collect(Collectors.toMap(group -> Labels.of("group", group.id().substring(0, GROUP_LETTERS)), stat));
    }

    private void addRequests() {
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
        histogram("request_duration_seconds", "Latency of client requests to this node.", durations);
        counter(
                "requests_failed",
                "Requests that failed.",
                requests.failures().entrySet().stream()
                        .collect(Collectors.toMap(
                                failed -> Labels.of(
                                        "reason", failed.getKey().name().toLowerCase(Locale.ROOT)),
                                Map.Entry::getValue)));
        counter(
                "transactions",
                "Transactions that read and wrote data, by the outcome of their commit.",
                requests.transactions().entrySet().stream()
                        .collect(Collectors.toMap(
                                outcome -> Labels.of("outcome", outcome.getKey()), Map.Entry::getValue)));
    }

    private void addMachine(NodeControl control) throws IOException {
        histogram(
                "fsync_duration_seconds",
                "Latency of Raft log fsyncs.",
                Map.of(Labels.EMPTY, List.of(control.forces())));
        histogram(
                "peer_round_trip_seconds",
                "Round-trip time to another node.",
                control.roundTrips().entrySet().stream()
                        .collect(Collectors.toMap(
                                trip -> Labels.of("node", trip.getKey()), trip -> List.of(trip.getValue()))));
        gauge(
                "connections",
                "Open connections, those of other nodes included.",
                control.connections().entrySet().stream()
                        .collect(Collectors.toMap(open -> Labels.of("protocol", open.getKey()), Map.Entry::getValue)));
        long stalledMillis = control.stores().stream()
                .mapToLong(store -> store.value("writers_held").orElse(0)
                        + store.value("writers_slowed").orElse(0))
                .sum();
        counter(
                "write_stall_seconds",
                "How long writes waited for flushes and compactions.",
                Map.of(Labels.EMPTY, stalledMillis / 1e3));
    }

    private void gauge(String name, String help, long value) {
        gauge(name, help, Map.of(Labels.EMPTY, value));
    }

    private void gauge(String name, String help, Map<Labels, ? extends Number> values) {
        page.add(gaugeOf(name, help, values));
    }

    private static MetricSnapshot gaugeOf(String name, String help, Map<Labels, ? extends Number> values) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach(
                (labels, value) -> gauge.dataPoint(new GaugeDataPointSnapshot(value.doubleValue(), labels, null)));
        return gauge.build();
    }

    /** @param name the metric name without the {@code _total} suffix */
    private void counter(String name, String help, Map<Labels, ? extends Number> values) {
        CounterSnapshot.Builder counter =
                CounterSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, value) ->
                counter.dataPoint(new CounterDataPointSnapshot(value.doubleValue(), labels, null, 0)));
        page.add(counter.build());
    }

    /** @param values the histograms for each label set, which are summed */
    private void histogram(String name, String help, Map<Labels, List<Durations>> values) {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, all) -> {
            long[] counts = new long[Durations.boundsSeconds().length];
            all.stream().map(Durations::counts).forEach(some -> Arrays.setAll(counts, i -> counts[i] + some[i]));
            histogram.dataPoint(HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(Durations.boundsSeconds(), counts))
                    .sum(all.stream().mapToDouble(Durations::sumSeconds).sum())
                    .build());
        });
        page.add(histogram.build());
    }
}
