package kvstore.etcd.server;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.net.Durations;
import kvstore.net.http.PageServer.Page;
import kvstore.production.metrics.LeaderChanges;
import kvstore.production.metrics.Scrape;

/**
 * Renders {@code /metrics} of the etcd port: what this node measures as etcd does, under etcd's names, so that existing
 * alerts and dashboards work. Thread-safe.
 */
final class EtcdMetrics {
    private final ClusterNode node;
    private final Dispatcher dispatcher;
    private final Executor blocking;
    private final LeaderChanges leaders = new LeaderChanges();

    EtcdMetrics(ClusterNode node, Dispatcher dispatcher, Executor blocking) {
        this.node = node;
        this.dispatcher = dispatcher;
        this.blocking = blocking;
        countLeaderChanges();
    }

    /** Call periodically, on one thread. */
    void countLeaderChanges() {
        leaders.look(node.control().groups());
    }

    /** Returns the page for any user who is logged in. */
    CompletableFuture<Page> pageFor(Channel connection, Metadata headers) {
        try {
            Access access = dispatcher.access();
            var _ = access.rightsOf(access.sender(connection, headers, false).current());
            return CompletableFuture.supplyAsync(this::render, blocking);
        } catch (EtcdException e) {
            // Alerts must fire when logins cannot be verified, and /health reveals the same without a login.
            return CompletableFuture.completedFuture(
                    e.status().getCode() == Status.Code.UNAVAILABLE
                            ? hasLeader().render()
                            : Page.of(401, "/metrics needs the certificate or password of a user: " + e.getMessage()));
        }
    }

    private Scrape hasLeader() {
        Scrape page = new Scrape("");
        boolean hasLeader = node.control().extension().leader().isPresent();
        page.gauge("etcd_server_has_leader", "1 if this node knows a leader.", hasLeader ? 1 : 0);
        return page;
    }

    private Page render() {
        NodeStatus status = node.status();
        Scrape page = hasLeader();
        addRaft(page, status.getGroups(0));
        addStore(page, status);
        addPeers(page);
        dispatcher.calls().addTo(page);
        PrometheusRegistry process = new PrometheusRegistry();
        ProcessMetrics.builder().register(process);
        page.addAll(process);
        return page.render();
    }

    private void addRaft(Scrape page, GroupStatus group) {
        page.gauge("etcd_server_is_leader", "1 on the leader.", group.getRole() == GroupStatus.Role.LEADER ? 1 : 0);
        page.gauge("etcd_server_is_learner", "1 on a spare.", group.getRole() == GroupStatus.Role.SPARE ? 1 : 0);
        page.counter(
                "etcd_server_leader_changes_seen",
                "Leader changes observed by this node.",
                Map.of(Labels.EMPTY, leaders.of(group.getGroup())));
        page.counter(
                "etcd_server_proposals_committed",
                "The commit index. One log entry can hold several requests.",
                Map.of(Labels.EMPTY, Math.max(0, group.getCommitted())));
        page.counter(
                "etcd_server_proposals_applied",
                "The index of the last applied log entry.",
                Map.of(Labels.EMPTY, Math.max(0, group.getApplied())));
        page.histogram(
                "etcd_disk_wal_fsync_duration_seconds",
                "Latency of Raft log fsyncs.",
                Map.of(Labels.EMPTY, List.of(node.control().forces())));
    }

    private void addStore(Scrape page, NodeStatus status) {
        long bytes = status.getDiskBytes();
        page.gauge("etcd_mvcc_db_total_size_in_bytes", "Total size of this node's files.", bytes);
        page.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "The same, because files have no free pages.", bytes);
        page.gauge(
                "etcd_debugging_mvcc_current_revision",
                "The revision of this replica.",
                node.control().extension().revision());
    }

    private void addPeers(Scrape page) {
        Map<String, Durations> byName = node.control().roundTrips();
        Map<Labels, List<Durations>> byId = new HashMap<>();
        for (Member member : node.control().extension().members()) {
            Durations roundTrips = byName.get(NodeName.of(member.getId()));
            if (roundTrips != null) {
                byId.put(Labels.of("To", Long.toHexString(Identity.idOf(member.getId()))), List.of(roundTrips));
            }
        }
        page.histogram("etcd_network_peer_round_trip_time_seconds", "Round-trip time to another node.", byId);
    }
}
