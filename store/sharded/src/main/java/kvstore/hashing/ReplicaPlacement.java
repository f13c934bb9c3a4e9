package kvstore.hashing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replica placement and rebalancing: decides which nodes hold the replicas of each group (shard), and which replica
 * leads. It plans one step at a time, because creating a replica is slow and nodes may join or leave in the meantime.
 *
 * <p>Placement uses rendezvous hashing with a load cap. A new replica goes to the node with the highest hash for the
 * group, unless that node already has its share. An existing replica stays in place unless moving it improves the
 * balance.
 */
public final class ReplicaPlacement {
    /** A move of a group's replica or leadership to another node. */
    private record Move(int group, String from, String to) {}

    private final List<List<String>> groups;

    /** The zone of each node, sorted by node name so that the result does not depend on the caller's order. */
    private final Map<String, String> zones = new TreeMap<>();

    private final int copies;
    private final int maxInZone;
    private final BiPredicate<Integer, String> accepts;

    private ReplicaPlacement(
            List<List<String>> groups, List<ReplicaHost> nodes, int copies, BiPredicate<Integer, String> accepts) {
        this.accepts = accepts;
        this.groups = groups.stream().map(List::copyOf).toList();
        for (ReplicaHost node : nodes) { // a node without a zone forms its own zone
            zones.put(node.name(), node.zone().isEmpty() ? "node " + node.name() : "zone " + node.zone());
        }
        this.copies = Math.min(copies, nodes.size());
        this.maxInZone = maxInZone(zones.values(), this.copies);
    }

    /**
     * Returns the lowest feasible limit on a group's replicas per zone, which is 1 if there are at least as many zones
     * as replicas.
     */
    private static int maxInZone(Collection<String> zones, int copies) {
        return IntStream.rangeClosed(1, copies)
                .filter(most -> Set.copyOf(zones).stream()
                                .mapToInt(zone -> Math.min(most, Collections.frequency(zones, zone)))
                                .sum()
                        >= copies)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the placement after the next rebalancing step, or empty if the balance cannot be improved. A step changes
     * either one replica of one group, or only the leader of one group.
     *
     * @param now for each group, the names of the nodes that hold its replicas, leader first. May include nodes that
     *     are no longer in {@code nodes}. An empty list means that the group is not placed yet
     * @param copies the replication factor, which is capped at the number of nodes
     */
    public static Optional<List<List<String>>> next(List<List<String>> now, List<ReplicaHost> nodes, int copies) {
        return next(now, nodes, copies, (group, node) -> true);
    }

    /**
     * Like {@link #next(List, List, int)}, but skips the steps that would create a replica on a node that rejects it.
     *
     * @param accepts tests whether a new replica of a group, given by its index, may be created on a node
     */
    public static Optional<List<List<String>>> next(
            List<List<String>> now, List<ReplicaHost> nodes, int copies, BiPredicate<Integer, String> accepts) {
        Nodes.checked(nodes.stream().map(ReplicaHost::name).toList());
        if (copies < 1) {
            throw new IllegalArgumentException("at least one replica is required: copies=" + copies);
        }
        ReplicaPlacement placed = new ReplicaPlacement(now, nodes, copies, accepts);
        return placed.repair().or(placed::moveCopy).or(placed::moveLead);
    }

    /** Adds, removes or replaces one replica of the group that most urgently needs repair. */
    private Optional<List<List<String>>> repair() {
        return IntStream.range(0, groups.size())
                .boxed()
                .filter(group ->
                        groups.get(group).size() < copies || !excess(group).isEmpty())
                .filter(group -> sound(group).size() == copies
                        || targets(group, sound(group)).findAny().isPresent())
                .min(Comparator.comparingInt(this::strength))
                .map(group -> with(group, repaired(group)));
    }

    /**
     * Returns the number of live replicas minus those on removed nodes, which still count toward the group's quorum
     * size.
     */
    private int strength(int group) {
        return groups.get(group).stream()
                .mapToInt(node -> zones.containsKey(node) ? 1 : -1)
                .sum();
    }

    /** Returns the first replicas, up to the replication factor, that satisfy the placement constraints. */
    private List<String> sound(int group) {
        List<String> sound = new ArrayList<>();
        for (String node : groups.get(group)) {
            if (sound.size() < copies && fits(node, sound)) {
                sound.add(node);
            }
        }
        return sound;
    }

    private List<String> excess(int group) {
        List<String> excess = new ArrayList<>(groups.get(group));
        sound(group).forEach(excess::remove);
        return excess;
    }

    /** Returns whether a node may hold a replica in addition to {@code others}, given the zone limit. */
    private boolean fits(String node, List<String> others) {
        String zone = zones.get(node);
        return zone != null
                && !others.contains(node)
                && others.stream()
                                .filter(other -> zone.equals(zones.get(other)))
                                .count()
                        < maxInZone;
    }

    private List<String> repaired(int group) {
        List<String> nodes = new ArrayList<>(groups.get(group));
        boolean canSpare = nodes.size() >= copies;
        List<String> excess = excess(group);
        if (nodes.size() > copies) {
            Collections.reverse(excess); // the caller lists the least useful replicas last
        }
        excess.stream()
                .filter(node -> canSpare || !zones.containsKey(node))
                .min(Comparator.comparing(zones::containsKey)) // prefer a replica on a removed node
                .ifPresent(nodes::remove);
        List<String> sound = sound(group);
        if (sound.size() < copies) {
            nodes.add(drawn(group, sound));
        }
        return nodes;
    }

    /**
     * Picks the node with the highest hash among those below their share, or if there is none, among the least loaded
     * nodes.
     */
    private String drawn(int group, List<String> others) {
        int share = groups.size() * copies / zones.size();
        Map<String, Integer> loads = copiesOfNodes();
        return targets(group, others)
                .min(Comparator.<String>comparingInt(node -> Math.max(share, loads.getOrDefault(node, 0) + 1))
                        .thenComparing(node -> number(node, group), Comparator.reverseOrder()))
                .orElseThrow();
    }

    private Stream<String> targets(int group, List<String> others) {
        return zones.keySet().stream().filter(node -> fits(node, others) && accepts.test(group, node));
    }

    private static long number(String node, int group) {
        return Hash.combine(Hash.of(node), Hash.of(group));
    }

    private Map<String, Integer> copiesOfNodes() {
        return count(groups.stream().flatMap(List::stream));
    }

    private static Map<String, Integer> count(Stream<String> nodes) {
        Map<String, Integer> counts = new HashMap<>();
        nodes.forEach(node -> counts.merge(node, 1, Integer::sum));
        return counts;
    }

    private Optional<List<List<String>>> moveCopy() {
        List<Move> moves = new ArrayList<>();
        for (int group = 0; group < groups.size(); group++) {
            for (String from : groups.get(group)) {
                List<String> others = without(from, group);
                for (String to : zones.keySet()) {
                    if (!to.equals(from) && fits(to, others) && accepts.test(group, to)) {
                        moves.add(new Move(group, from, to));
                    }
                }
            }
        }
        Map<String, Integer> loads = copiesOfNodes();
        return evening(moves, loads, loads).map(move -> {
            List<String> nodes = without(move.from(), move.group());
            nodes.add(move.to());
            return with(move.group(), nodes);
        });
    }

    private Optional<List<List<String>>> moveLead() {
        List<Move> moves = new ArrayList<>();
        for (int group = 0; group < groups.size(); group++) {
            String leader = groups.get(group).get(0);
            for (String to : without(leader, group)) {
                moves.add(new Move(group, leader, to));
            }
        }
        Map<String, Integer> leads = count(groups.stream().map(nodes -> nodes.get(0)));
        return evening(moves, leads, leads).map(move -> {
            List<String> nodes = without(move.to(), move.group());
            nodes.add(0, move.to());
            return with(move.group(), nodes);
        });
    }

    /**
     * Returns the next move toward even loads, or empty if no sequence of moves improves the balance.
     *
     * <p>Usually one node's load exceeds another's by at least two, and a direct move helps. If zones forbid that move,
     * a chain of moves may help, in which each node passes one unit to the next. This method then returns the last move
     * of the shortest chain. That move does not worsen the balance and leaves a shorter chain, so rebalancing
     * terminates.
     *
     * @param sources for each node, the highest load at the start of any chain that leads to it; initially its own load
     */
    private Optional<Move> evening(List<Move> moves, Map<String, Integer> loads, Map<String, Integer> sources) {
        ToIntFunction<Move> difference =
                move -> sources.getOrDefault(move.from(), 0) - loads.getOrDefault(move.to(), 0);
        Optional<Move> best = moves.stream()
                .filter(move -> difference.applyAsInt(move) > 1)
                .max(Comparator.comparingInt(difference)
                        .thenComparing(move ->
                                !move.from().equals(groups.get(move.group()).get(0))) // avoids a leader change
                        .thenComparingLong(move -> number(move.to(), move.group())));
        Map<String, Integer> longer = new HashMap<>(sources);
        moves.forEach(move -> longer.merge(move.to(), sources.getOrDefault(move.from(), 0), Math::max));
        return best.isPresent() || longer.equals(sources) ? best : evening(moves, loads, longer);
    }

    private List<String> without(String node, int group) {
        List<String> others = new ArrayList<>(groups.get(group));
        others.remove(node);
        return others;
    }

    private List<List<String>> with(int group, List<String> nodes) {
        List<List<String>> next = new ArrayList<>(groups);
        next.set(group, List.copyOf(nodes));
        return List.copyOf(next);
    }
}
