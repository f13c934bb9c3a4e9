package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.MIN_LEADER_TENURE;
import static kvstore.cluster.contacts.TimingOption.TRANSFER_RETRY_DELAY;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.Members;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.health.Health;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.members.VoterChange;
import kvstore.cluster.peers.Connectivity;
import kvstore.cluster.peers.Leadership;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.AwayNode;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;

/**
 * Moves a shard's replicas to the nodes that the placement assigns. Runs on the shard's leader. A new node first
 * catches up and then replaces an old one, so the leader changes only if it is the node being replaced. After an
 * interruption at any point, the shard still works and the next leader continues.
 *
 * <p>Not thread-safe.
 */
final class Relocation {

    private final HostedGroup group;
    private final HostedGroup first;
    private final Supplier<Placement> placement;

    /** The earliest time at which this node may transfer leadership to the preferred leader. */
    private long handOverNanos;

    private long term = -1;

    /** @param first the cluster's first group, whose members are all nodes */
    Relocation(HostedGroup group, HostedGroup first, Supplier<Placement> placement) {
        this.group = group;
        this.first = first;
        this.placement = placement;
    }

    /** Performs the next step, if there is one. Call periodically. */
    void look() throws IOException {
        Optional<PlacedGroup> placed = placed();
        if (!group.member().leads() || placed.isEmpty()) {
            return;
        }
        if (group.member().term() != term) {
            term = group.member().term();
            handOverNanos = System.nanoTime()
                    + group.member().timing().get(MIN_LEADER_TENURE).toNanos();
        }
        removeVoterWithCorruptLog();
        List<String> wanted = placed.get().getNodesList();
        Members now = group.voters().members();
        if (!now.learners().isEmpty() || !ids(now.voters()).equals(Set.copyOf(wanted))) {
            move(wanted, now);
        } else if (System.nanoTime() - handOverNanos > 0
                && !isSelf(wanted.get(0))
                && !group.neighbours().isCutOff(wanted.get(0))
                && !group.neighbours().linkMonitor().isFailing(wanted.get(0))) {
            handOverNanos = System.nanoTime()
                    + group.member().timing().get(TRANSFER_RETRY_DELAY).toNanos();
            if (canLead(wanted.get(0), wanted)) {
                var _ = group.leadership()
                        .transfer(next -> next.id().equals(wanted.get(0)) && next.fitness() == Fitness.FIT, id -> true);
            }
        }
    }

    /** Such a replica cannot start. Its node recreates it after the removal, and a later step adds it like a new one. */
    private void removeVoterWithCorruptLog() throws IOException {
        Members now = group.voters().members();
        Set<String> stopped = group.neighbours().away().stream()
                .map(AwayNode::getNode)
                .filter(now::isVoter)
                .collect(Collectors.toCollection(HashSet::new));
        first.neighbours().away().forEach(down -> stopped.remove(down.getNode()));
        for (NodeStatus node : statusesOf(stopped).values()) {
            if (node.getGroupsList().stream()
                    .anyMatch(replica -> replica.getGroup().equals(group.id())
                            && replica.getDamage().getNeedsRemoval())) {
                List<Member> others = now.voters().stream()
                        .filter(voter -> !voter.getId().equals(node.getNode()))
                        .toList();
                requireIntactQuorum(now, ids(others), group.voters().working());
                group.voters()
                        .change(members -> members.equals(now)
                                ? Optional.of(new Members(others, now.learners()))
                                : Optional.empty());
                return;
            }
        }
    }

    private Optional<PlacedGroup> placed() {
        return placement.get().getGroupsList().stream()
                .filter(known -> known.getGroup().equals(group.id()))
                .findFirst();
    }

    /** The local placement can be outdated after a restart or in a partition, and would then undo later moves. */
    private boolean isCurrent(List<String> wanted) throws IOException {
        ReadBarrier.pass(first.member());
        return placed().filter(shard -> shard.getNodesList().equals(wanted)).isPresent();
    }

    /** Returns whether a node is reachable, accepts leadership, and has working links with the running voters. */
    private boolean canLead(String id, List<String> voters) {
        Map<String, NodeStatus> statuses = statusesOf(voters);
        NodeStatus status = statuses.get(id);
        return status != null
                && !status.getRests()
                && new Connectivity(statuses.values()).faultsOf(id).isEmpty();
    }

    private Map<String, NodeStatus> statusesOf(Collection<String> ids) {
        List<Member> nodes = first.member().members().stream()
                .filter(node -> ids.contains(node.getId()))
                .toList();
        return NodeStatuses.of(nodes, group.member().contacts());
    }

    private void move(List<String> wanted, Members now) throws IOException {
        Set<String> present = group.voters().working();
        VoterChange change = new VoterChange(wanted, ids(now.voters()), group.place()::isSelf, present);
        Set<String> next = change.next(ready(change.missing()));
        if (next.equals(ids(now.voters())) && now.learners().isEmpty()) {
            return; // until a node is ready
        }
        if (!next.containsAll(ids(now.voters())) && isLate(wanted, now)) {
            return; // otherwise a replica would be removed in favour of one that has no data yet
        }
        if (!isCurrent(wanted)) {
            return;
        }
        requireIntactQuorum(now, next, present);
        if (next.stream().anyMatch(this::isSelf)) {
            changeVoters(now, next, change);
            return;
        }
        Leadership leadership = group.leadership(); // a leader does not remove itself
        Optional<String> heir = leadership.transfer(
                other -> wanted.contains(other.id()) && leadership.wouldStay(other), wanted.get(0)::equals);
        if (heir.isEmpty()) {
            if (ids(now.voters()).containsAll(next)) {
                throw new IOException("no remaining node can lead group " + group.id());
            }
            Set<String> withNewcomer = new HashSet<>(next);
            withNewcomer.addAll(ids(now.voters()));
            changeVoters(now, withNewcomer, change); // the newcomer can lead in the next step
        }
    }

    private void changeVoters(Members now, Set<String> next, VoterChange change) throws IOException {
        List<Member> voters = Stream.concat(now.all().stream(), first.member().members().stream())
                .filter(node -> next.contains(node.getId()))
                .collect(Collectors.toMap(Member::getId, node -> node, (one, same) -> one))
                .values()
                .stream()
                .toList();
        change.requireMajority(next);
        group.voters()
                .change(members ->
                        members.learners().isEmpty() && ids(members.voters()).equals(next)
                                ? Optional.empty()
                                : Optional.of(new Members(voters, List.of())));
    }

    private void requireIntactQuorum(Members now, Set<String> next, Set<String> present) throws IOException {
        for (String voter : ids(now.voters())) {
            if (!next.contains(voter)
                    && !RemovalRule.observe(now.voters(), group.member().contacts())
                            .allowsRemoval(
                                    group.id(),
                                    voter,
                                    next,
                                    node -> isSelf(node) || present.contains(node) || !now.isVoter(node))) {
                throw new IOException(
                        "group " + group.id() + " would have no intact quorum without " + NodeIds.nameOf(voter));
            }
        }
    }

    /**
     * Returns whether a remaining voter is running but has no data yet. A shard starts with its voters, ready or not.
     */
    private boolean isLate(List<String> wanted, Members now) {
        return statusesOf(wanted.stream().filter(now::isVoter).toList()).values().stream()
                .anyMatch(status -> !NodeStatuses.copiesOf(status).contains(group.id()));
    }

    /** Returns the nodes that have started the group and can receive its data. */
    private Set<String> ready(Collection<String> missing) {
        return statusesOf(missing).values().stream()
                .filter(status -> Health.of(status).allowsPlacement())
                .filter(status -> status.getGroupsList().stream()
                        .anyMatch(copy ->
                                copy.getGroup().equals(group.id()) && copy.getRole() != GroupStatus.Role.STOPPED))
                .map(NodeStatus::getNode)
                .collect(Collectors.toSet());
    }

    private static Set<String> ids(List<Member> members) {
        return members.stream().map(Member::getId).collect(Collectors.toSet());
    }

    private boolean isSelf(String node) {
        return group.place().isSelf(node);
    }
}
