package kvstore.cluster.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.hashing.ReplicaHost;
import kvstore.hashing.ReplicaPlacement;

/**
 * Computes the next replica placement from one observation of the cluster.
 *
 * <ol>
 *   <li>A shard needs {@code copies} replicas on members that are not leaving. Restoring missing ones has priority.
 *   <li>One replica moves at a time. A shard that has no quorum or makes no progress does not block the others.
 *   <li>A node that is down or stalled keeps its replicas, because it may return. It receives no new ones.
 *   <li>Once a node counts as dead, its replicas are rebuilt on other nodes.
 *   <li>A node receives a replica only if it has enough free space. A shard waits for that space, and for a dead node,
 *       rather than reduce its zone diversity.
 *   <li>A shard with an unreachable replica is not rebalanced onto a joining node. Its quorum would depend on that node,
 *       which stops if the join fails or is repeated.
 * </ol>
 *
 * @param groups the shards, in slot order
 * @param holders the nodes that may hold replicas: the members that are not about to leave
 * @param answering the nodes that are reachable now, and whose disks work
 * @param away the nodes that have been unreachable or stalled for a long time
 * @param dead the nodes that have been unreachable for longer than {@link PlacementSettings#rebuildAfter}
 * @param joining the members that have not completed their join
 * @param copies the replication factor
 */
record PlacementPlan(
        List<Group> groups,
        List<ReplicaHost> holders,
        Set<String> answering,
        Set<String> away,
        Set<String> dead,
        Set<String> joining,
        int copies) {
    /** The default replication factor. */
    static final int COPIES = 3;

    PlacementPlan(List<Group> groups, List<ReplicaHost> holders, Set<String> answering, Set<String> away) {
        this(groups, holders, answering, away, Set.of(), Set.of(), COPIES);
    }

    /**
     * The replicas of one shard.
     *
     * @param wanted the assigned nodes; the first is the preferred leader
     * @param there the nodes that hold replicas, according to the shard's members
     * @param led whether the shard has a leader, and therefore a quorum
     * @param lost whether the shard has had no leader, or its move has made no progress, for a long time
     * @param full the nodes that have no replica of the shard, and too little free space for one
     */
    record Group(List<String> wanted, Set<String> there, boolean led, boolean lost, Set<String> full) {
        Group(List<String> wanted, Set<String> there, boolean led, boolean lost) {
            this(wanted, there, led, lost, Set.of());
        }

        private boolean isSettled() {
            return led && there.equals(Set.copyOf(wanted));
        }

        boolean concerns(String node) {
            return wanted.contains(node) || there.contains(node);
        }
    }

    /** A new replica of the shard with the given index. */
    record Replica(int group, String node) {}

    /** Returns the next placement: a repair, a rebuild or a rebalancing step, in this order of priority. */
    Optional<List<List<String>>> next() {
        return repair().or(() -> isMoving() ? Optional.empty() : rebuild().or(this::even));
    }

    /** Returns the next placement that repairs a shard's replica set; empty if no repair is possible or needed now. */
    Optional<List<List<String>>> repair() {
        return IntStream.range(0, groups.size())
                .filter(group -> groups.get(group).led() && !isWhole(group))
                .filter(group -> !groups.get(group).isSettled() || !isMoving())
                .boxed()
                .min(Comparator.<Integer, Boolean>comparing(
                                group -> groups.get(group).isSettled())
                        .thenComparingLong(this::soundCopies))
                .map(group -> with(group, repaired(group)));
    }

    private boolean isWhole(int group) {
        return repaired(group).equals(groups.get(group).wanted()) || waitsForSpace(group);
    }

    /** Returns whether a lack of space would leave a repaired shard with fewer replicas, or in fewer zones. */
    private boolean waitsForSpace(int group) {
        if (groups.get(group).full().isEmpty() || !groups.get(group).isSettled()) {
            return false;
        }
        List<String> possible = repaired(group);
        List<String> ideal = withUnlimitedSpace().repaired(group);
        Zones zones = new Zones(holders);
        return possible.size() < ideal.size() || zones.sharedPairs(possible) > zones.sharedPairs(ideal);
    }

    private long soundCopies(int group) {
        return groups.get(group).there().stream().filter(this::mayHold).count();
    }

    private boolean mayHold(String node) {
        return holders.stream().anyMatch(holder -> holder.name().equals(node));
    }

    /** Returns the nodes that a shard should be assigned to; its current assignment if it needs no repair. */
    List<String> repaired(int number) {
        Group group = groups.get(number);
        List<String> nodes = new ArrayList<>(group.wanted());
        nodes.removeIf(
                node -> !mayHold(node) || (away.contains(node) && !group.there().contains(node)));
        nodes.removeAll(group.full());
        group.there().stream()
                .filter(node -> !nodes.contains(node) && mayHold(node) && answering.contains(node))
                .sorted()
                .limit(Math.max(0, copies - nodes.size()))
                .forEach(nodes::add);
        List<ReplicaHost> possible = holders.stream()
                .filter(holder -> answering.contains(holder.name()) || nodes.contains(holder.name()))
                .filter(holder -> !group.full().contains(holder.name()))
                .toList();
        List<List<String>> next = with(number, nodes);
        while (next.get(number).size() < Math.min(copies, possible.size())) {
            next = ReplicaPlacement.next(next, possible, copies).orElseThrow();
        }
        return next.get(number);
    }

    /** Returns whether a replica move is in progress, so that the next one must wait. */
    boolean isMoving() {
        return groups.stream().anyMatch(group -> !group.isSettled() && !group.lost());
    }

    /** Returns whether all shards that can make progress have their replicas. */
    boolean isDone() {
        return !isMoving() && repair().isEmpty();
    }

    /** Whether nothing is left to do, for any group. */
    boolean isSettled() {
        return groups.stream().allMatch(Group::isSettled) && repair().isEmpty();
    }

    /** Returns the placement that replaces one replica on a dead node, in the shard that has the most of them. */
    Optional<List<List<String>>> rebuild() {
        return IntStream.range(0, groups.size())
                .filter(group -> groups.get(group).isSettled())
                .boxed()
                .sorted(Comparator.comparingLong(group -> -deadNodes(group).count()))
                .flatMap(group -> deadNodes(group).flatMap(node -> rebuilt(group, node).stream()))
                .findFirst();
    }

    private Stream<String> deadNodes(int group) {
        return groups.get(group).wanted().stream().filter(dead::contains);
    }

    /** Moves a replica to the least loaded node that has the space and preserves the zone diversity. */
    private Optional<List<List<String>>> rebuilt(int group, String from) {
        List<String> before = groups.get(group).wanted();
        Zones zones = new Zones(holders);
        return holders.stream()
                .map(ReplicaHost::name)
                .filter(node -> answering.contains(node) && !before.contains(node) && accepts(group, node))
                .sorted(Comparator.comparingLong(node ->
                        groups.stream().filter(other -> other.concerns(node)).count()))
                .map(to -> Stream.concat(before.stream().filter(node -> !node.equals(from)), Stream.of(to))
                        .toList())
                .filter(after -> zones.sharedPairs(after) <= zones.sharedPairs(before))
                .findFirst()
                .map(after -> with(group, after));
    }

    private boolean accepts(int group, String node) {
        Group shard = groups.get(group);
        boolean stalled = shard.led() && shard.lost();
        return !stalled && !dead.contains(node) && !shard.full().contains(node);
    }

    /**
     * Returns the next rebalancing step, assuming that all shards have their replicas; empty if the placement is
     * balanced.
     */
    Optional<List<List<String>>> even() {
        return even(wanted());
    }

    /** Returns the rebalancing step that follows a placement. */
    Optional<List<List<String>>> even(List<List<String>> placed) {
        return ReplicaPlacement.next(
                placed.stream().map(this::reachableFirst).toList(), holders, copies, this::mayRebalanceTo);
    }

    private boolean mayRebalanceTo(int group, String node) {
        boolean degraded = !answering.containsAll(groups.get(group).wanted());
        return accepts(group, node) && !(degraded && joining.contains(node));
    }

    /** A shard with too many replicas drops its last ones first. Dropping reachable ones could cost its quorum. */
    private List<String> reachableFirst(List<String> nodes) {
        return nodes.size() <= copies
                ? nodes
                : nodes.stream()
                        .sorted(Comparator.comparing(node -> !answering.contains(node)))
                        .toList();
    }

    /** Returns a replica that does not fit on its node, if only a lack of space prevents the next step. */
    Optional<Replica> shortage() {
        return next().isPresent()
                ? Optional.empty()
                : withUnlimitedSpace().next().flatMap(this::tooLarge);
    }

    /** Returns a replica that does not fit on its node, if that keeps a shard on a node that is leaving. */
    Optional<Replica> shortageToDrain(String node) {
        return IntStream.range(0, groups.size())
                .filter(group -> groups.get(group).concerns(node) && waitsForSpace(group))
                .mapToObj(group -> with(group, withUnlimitedSpace().repaired(group)))
                .findFirst()
                .flatMap(this::tooLarge);
    }

    private Optional<Replica> tooLarge(List<List<String>> next) {
        return added(next)
                .filter(replica -> groups.get(replica.group()).full().contains(replica.node()))
                .findFirst();
    }

    private PlacementPlan withUnlimitedSpace() {
        List<Group> unlimited = groups.stream()
                .map(group -> new Group(group.wanted(), group.there(), group.led(), group.lost()))
                .toList();
        return new PlacementPlan(unlimited, holders, answering, away, dead, joining, copies);
    }

    List<List<String>> wanted() {
        return groups.stream().map(Group::wanted).toList();
    }

    /**
     * Returns an unreachable node that the next placement needs, if there is one: for a new replica, or because a shard with
     * too many replicas would depend on it.
     */
    Optional<String> missing(List<List<String>> next) {
        Stream<String> weakened = IntStream.range(0, groups.size())
                .filter(group -> groups.get(group).wanted().size()
                        > Math.max(copies, next.get(group).size()))
                .filter(group -> isWeakened(groups.get(group).wanted(), next.get(group)))
                .mapToObj(next::get)
                .flatMap(List::stream);
        return Stream.concat(added(next).map(Replica::node), weakened)
                .filter(node -> !answering.contains(node))
                .findFirst();
    }

    /** Returns whether dropping replicas costs a reachable one that could stay, or leaves no quorum. */
    private boolean isWeakened(List<String> before, List<String> after) {
        long reachable = after.stream().filter(answering::contains).count();
        return reachable
                        < before.stream()
                                .filter(answering::contains)
                                .filter(this::mayHold)
                                .count()
                || 2 * reachable <= after.size();
    }

    private Stream<Replica> added(List<List<String>> next) {
        return IntStream.range(0, groups.size())
                .boxed()
                .flatMap(group -> next.get(group).stream()
                        .filter(node -> !groups.get(group).wanted().contains(node))
                        .map(node -> new Replica(group, node)));
    }

    private List<List<String>> with(int group, List<String> nodes) {
        List<List<String>> next = new ArrayList<>(wanted());
        next.set(group, List.copyOf(nodes));
        return next;
    }
}
