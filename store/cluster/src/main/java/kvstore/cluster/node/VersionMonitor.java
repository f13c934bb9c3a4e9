package kvstore.cluster.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.v1.Write;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the log versions of the members while the {@link ClusterVersion} awaits them. The leader raises the version
 * once all have reported. Every node refuses the traffic of a member that is too old and was started later.
 *
 * <p>Not thread-safe.
 */
final class VersionMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);

    private final GroupMember member;
    private final ClusterSettings settings;
    private final NodeIdentity identity;

    /** By member, the reason for its refusal. A member that stops stays refused until it reports a newer release. */
    private Map<Member, String> refused = Map.of();

    VersionMonitor(GroupMember first, ClusterSettings settings, NodeIdentity identity) {
        this.member = first;
        this.settings = settings;
        this.identity = identity;
    }

    /** Call periodically. */
    void check() throws IOException {
        if (!ClusterVersion.awaitsReports(member.settings())) {
            refuse(List.of(), Map.of());
            return;
        }
        List<Member> peers = peers();
        Map<String, NodeStatus> statuses = statusesOf(peers);
        refuse(peers, statuses);
        if (member.leads() && peers().stream().map(Member::getId).allMatch(statuses::containsKey)) {
            raise(statuses.values());
        }
    }

    private List<Member> peers() {
        return member.members().stream()
                .filter(peer -> !peer.getId().equals(identity.self().getId()))
                .toList();
    }

    /** Also queries the refused members, which the node's own contacts would skip. */
    private Map<String, NodeStatus> statusesOf(List<Member> peers) {
        Contacts contacts = new Contacts(member.contacts().login(), member.timing());
        contacts.partitions().set(member.partitions().nodes());
        return NodeStatuses.of(peers, contacts);
    }

    private void refuse(List<Member> peers, Map<String, NodeStatus> statuses) {
        Map<Member, String> now = new HashMap<>();
        for (Member peer : peers) {
            NodeStatus status = statuses.get(peer.getId());
            (status == null ? Optional.ofNullable(refused.get(peer)) : ClusterVersion.refusalOf(status))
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

    private void raise(Collection<NodeStatus> peers) throws IOException {
        List<Integer> reported =
                new ArrayList<>(List.of(ClusterVersion.offeredBy(ClusterVersion.NEWEST, settings.formatStatus())));
        peers.forEach(status -> reported.add(ClusterVersion.offeredBy(status.getLogVersion(), status.getFormat())));
        Optional<Write> raise = ClusterVersion.raise(member.settings(), reported, member.group());
        if (raise.isPresent()) {
            var _ = settings.write(raise.get());
        }
    }
}
