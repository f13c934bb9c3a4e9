package kvstore.cluster.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.peers.Neighbours;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.v1.Write;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the members' log versions with the {@link ClusterVersion}. The leader raises the version once all have
 * reported. Every node refuses the traffic of a member that is below it, and stops if it is below it itself.
 *
 * <p>A member can change its release only by restarting. So unless a raise is due, it is queried once for each
 * connection.
 *
 * <p><b>Threads.</b> One thread at a time checks; any thread may read the warning.
 */
final class VersionMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);

    private final GroupMember member;
    private final Neighbours neighbours;
    private final ClusterSettings settings;
    private final Consumer<IOException> stop;

    /** By ID, each peer's last report. A peer that stops is judged by it until it reports another release. */
    private final Map<String, Report> reports = new HashMap<>();

    private Map<Member, String> refused = Map.of();
    private volatile Optional<String> warning = Optional.empty();

    /** @param connection the probe connection to the peer just before the query */
    private record Report(NodeStatus status, Optional<Object> connection) {}

    /** @param stop stops this node for a reason */
    VersionMonitor(HostedGroup first, ClusterSettings settings, Consumer<IOException> stop) {
        this.member = first.member();
        this.neighbours = first.neighbours();
        this.settings = settings;
        this.stop = stop;
    }

    /** Call periodically. */
    void check() throws IOException {
        boolean awaitsReports = ClusterVersion.awaitsReports(member.settings());
        List<Member> peers = peers();
        reports.keySet().retainAll(peers.stream().map(Member::getId).toList());
        Map<String, NodeStatus> fresh = query(peers.stream()
                .filter(peer -> awaitsReports || refused.containsKey(peer) || hasReconnected(peer))
                .toList());
        List<NodeStatus> known = reports.values().stream().map(Report::status).toList();
        FormatStatus version = ClusterVersion.status(member.settings());
        Stream.concat(Stream.of(version), known.stream().map(NodeStatus::getFormat))
                .flatMap(reported -> ClusterVersion.ownRefusal(reported).stream())
                .findFirst()
                .ifPresent(reason -> stop.accept(new IOException(reason)));
        refuse(peers, version);
        warn(ClusterVersion.rollbackWarning(version, known));
        if (awaitsReports
                && member.leads()
                && peers().stream().map(Member::getId).allMatch(fresh::containsKey)) {
            raise(fresh.values());
        }
    }

    private List<Member> peers() {
        return member.members().stream()
                .filter(peer -> !peer.getId().equals(neighbours.selfId()))
                .toList();
    }

    private boolean hasReconnected(Member peer) {
        Optional<Object> connection = neighbours.connectionTo(peer.getId());
        Report last = reports.get(peer.getId());
        return connection.isPresent() && (last == null || !last.connection.equals(connection));
    }

    /** Updates the reports of some peers, and returns the statuses of those that have responded, by ID. */
    private Map<String, NodeStatus> query(List<Member> peers) {
        if (peers.isEmpty()) {
            return Map.of();
        }
        Map<String, Optional<Object>> connections = new HashMap<>();
        peers.forEach(peer -> connections.put(peer.getId(), neighbours.connectionTo(peer.getId())));
        // The node's own contacts would skip the refused members.
        Contacts contacts = new Contacts(member.contacts().login(), member.timing());
        contacts.partitions().set(member.partitions().nodes());
        Map<String, NodeStatus> fresh = new HashMap<>();
        for (NodeStatus status : NodeStatuses.at(
                peers.stream().map(Member::getAddress).distinct().toList(), contacts)) {
            Optional<Object> connection = connections.get(status.getNode());
            if (connection != null) {
                fresh.put(status.getNode(), status);
                reports.put(status.getNode(), new Report(status, connection));
            } else { // a refusal must not cut off a replacement at the same address
                peers.stream()
                        .filter(peer -> peer.getAddress().equals(status.getAddress()))
                        .forEach(replaced -> reports.remove(replaced.getId()));
            }
        }
        return Map.copyOf(fresh);
    }

    private void refuse(List<Member> peers, FormatStatus version) {
        Map<Member, String> now = new HashMap<>();
        for (Member peer : peers) {
            Optional.ofNullable(reports.get(peer.getId()))
                    .flatMap(report -> ClusterVersion.refusalOf(report.status, version))
                    .ifPresent(reason -> now.put(peer, reason));
        }
        if (!now.equals(refused)) {
            now.values().stream()
                    .filter(reason -> !refused.containsValue(reason))
                    .forEach(LOG::error);
            member.partitions().refuse(now);
            refused = now;
        }
    }

    private void warn(Optional<String> now) {
        if (!now.equals(warning)) {
            now.ifPresent(LOG::warn);
            warning = now;
        }
    }

    /** Returns the announcement that the rest of a rolling upgrade will end the rollback, if it will. */
    Optional<String> warning() {
        return warning.filter(_ -> !member.settings().containsKey(ClusterVersion.HOLD));
    }

    private void raise(Collection<NodeStatus> peers) throws IOException {
        List<Integer> reported = new ArrayList<>(List.of(offered(ClusterVersion.NEWEST, settings.formatStatus())));
        peers.forEach(status -> reported.add(offered(status.getLogVersion(), status.getFormat())));
        Optional<Write> raise = ClusterVersion.raise(member.settings(), reported);
        if (raise.isPresent()) {
            var _ = settings.write(raise.get());
        }
    }

    /** A member's hold counts before it is in the log, because 0.7.0 stored it in the node's directory. */
    private static int offered(int logVersion, FormatStatus format) {
        return format.getHeld() ? Math.min(logVersion, ClusterVersion.OLDEST) : logVersion;
    }
}
