package kvstore.cluster.placement;

import static kvstore.cluster.contacts.TimingOption.DOWN_TIMEOUT;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.peers.Neighbours;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.hashing.ReplicaHost;

/**
 * Queries the status of all nodes, and derives the input of the planners from it. Remembers the zone of an
 * unreachable node, and since when it has been unreachable.
 *
 * <p>Not thread-safe.
 */
final class ClusterObserver {
    private final GroupMember first;
    private final Neighbours neighbours;
    private final ZoneFile zones;

    /** Each member's last reported status; only its zone if it has not responded since this node started. */
    private final Map<String, NodeStatus> known = new HashMap<>();

    /** When each node last responded and each shard last had a leader, since this node became the leader. */
    private final LastSeen seen;

    /** When each node last responded with a disk that works. */
    private final LastSeen seenWorking;

    private final StalledShards stalled;

    /** @param group this node's replica of the cluster's first group */
    ClusterObserver(HostedGroup group, ZoneFile zones) {
        this.zones = zones;
        zones.read()
                .forEach((id, zone) -> known.put(
                        id, NodeStatus.newBuilder().setNode(id).setZone(zone).build()));
        this.first = group.member();
        this.neighbours = group.neighbours();
        this.seen = new LastSeen(first.timing().get(DOWN_TIMEOUT), System::nanoTime);
        this.seenWorking = new LastSeen(first.timing().get(DOWN_TIMEOUT), System::nanoTime);
        this.stalled = new StalledShards(first.timing().get(DOWN_TIMEOUT), System::nanoTime);
    }

    /** Queries all nodes. Blocks for a few seconds if one does not respond. */
    ShardMap observe() {
        List<Member> nodes = first.members();
        ShardMap now = ShardMap.of(nodes, first.contacts());
        List<String> ids = nodes.stream().map(Member::getId).toList();
        known.putAll(now.nodes());
        known.keySet().retainAll(ids);
        zones.keep(known.values().stream().collect(Collectors.toMap(NodeStatus::getNode, NodeStatus::getZone)));
        List<PlacedGroup> all = first.placement().getGroupsList();
        List<PlacedGroup> waiting = Bootstrap.waiting(first.placement());
        seen.look(
                Stream.concat(ids.stream(), all.stream().map(PlacedGroup::getGroup))
                        .toList(),
                Stream.concat(
                                now.nodes().keySet().stream(),
                                all.stream()
                                        .filter(group -> now.hasLeader(group) || waiting.contains(group))
                                        .map(PlacedGroup::getGroup))
                        .toList());
        seenWorking.look(ids, now.working());
        Bootstrap.begun(first.placement()).forEach(shard -> stalled.update(shard, now));
        return now;
    }

    /** Restarts the measurement of downtimes. Call while this node does not observe regularly. */
    void forgetDowntimes() {
        seen.forget();
        seenWorking.forget();
        stalled.clear();
    }

    /** Returns whether the zone of every member is known, except for the given ones. */
    boolean knowsZones(Set<String> except) {
        return first.members().stream()
                .map(Member::getId)
                .allMatch(node -> known.containsKey(node) || except.contains(node));
    }

    /** @param leaving the nodes that are being drained */
    PlacementPlan plan(Placement placement, ShardMap now, Set<String> leaving) {
        List<Member> nodes = first.members();
        return new PlacementPlan(
                placement.getGroupsList().stream()
                        .map(group -> new PlacementPlan.Group(
                                group.getNodesList(),
                                now.nodesOf(group),
                                now.hasLeader(group),
                                now.hasLeader(group) ? stalled.contains(group) : seen.isAway(group.getGroup()),
                                now.fullFor(group)))
                        .toList(),
                hosts(nodes).stream()
                        .filter(host -> !leaving.contains(host.name()))
                        .toList(),
                now.working(),
                nodes.stream().map(Member::getId).filter(seenWorking::isAway).collect(Collectors.toSet()),
                dead(now),
                now.joining(nodes),
                PlacementSettings.in(first.settings()).replicas());
    }

    /** @param ready the nodes that are reachable and up to date, except the leader */
    VoterPlan voterPlan(Members members, ShardMap now, Collection<String> ready) {
        return new VoterPlan(
                members,
                new Zones(hosts(members.all())),
                maxVoters(),
                ready.stream().filter(known::containsKey).collect(Collectors.toSet()),
                dead(now).stream().filter(known::containsKey).collect(Collectors.toSet()));
    }

    /** Returns the next promotion in the first group. If there is a choice, only learners of a known zone qualify. */
    Optional<Members> nextPromotion(Members members, Collection<String> ready) {
        return members.all().size() <= PlacementPlan.COPIES
                ? members.withNextVote(ready)
                : VoterPlan.nextPromotion(
                        members,
                        new Zones(hosts(members.all())),
                        maxVoters(),
                        ready.stream().filter(known::containsKey).toList());
    }

    /** Omits the nodes of a sharded cluster that were joining when they last responded. */
    List<String> withoutJoining(Collection<String> nodes) {
        return nodes.stream()
                .filter(node -> first.placement().getVersion() == 0
                        || !NodeStatuses.isJoining(known.getOrDefault(node, NodeStatus.getDefaultInstance())))
                .toList();
    }

    /** Returns the limit on the voters of the first group, as far as the zones are known. */
    private int maxVoters() {
        return VoterPlan.maxVoters(known.keySet(), new Zones(hosts(first.members())));
    }

    List<ReplicaHost> hosts(List<Member> nodes) {
        return nodes.stream()
                .map(node -> new ReplicaHost(
                        node.getId(),
                        known.getOrDefault(node.getId(), NodeStatus.getDefaultInstance())
                                .getZone()))
                .toList();
    }

    /** The probes date a failure from before this node became the leader, unless it has never heard from the node. */
    private Set<String> dead(ShardMap now) {
        Duration delay = PlacementSettings.in(first.settings()).rebuildAfter();
        Map<String, Instant> silent = neighbours.silentFor(delay.toMillis());
        return first.members().stream()
                .map(Member::getId)
                .filter(node -> !delay.isZero() && !now.nodes().containsKey(node))
                .filter(node -> seen.isAway(node, delay)
                        || silent.getOrDefault(node, Instant.MIN).isAfter(Instant.MIN))
                .collect(Collectors.toSet());
    }
}
