package kvstore.serializable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Cycle detection by topological sorting (Kahn's algorithm) and breadth-first search. A transaction without incoming
 * edges can run first in a serial order, so it is removed. If that removes all transactions, the graph is acyclic.
 * Otherwise the earliest remaining transaction is searched for a cycle and removed, and the sorting continues.
 *
 * <p>An acyclic graph takes linear time. Nothing is recursive, so long paths cannot overflow the stack.
 */
public final class Cycles {
    /** Limits the time spent looking for a shorter cycle once one has been found. */
    private static final int MAX_EXTRA_SEARCHES = 200;

    private final DependencyGraph graph;

    /** The nodes that have not been removed, each with its number of incoming edges from such nodes. */
    private final Map<Integer, Integer> remaining = new HashMap<>();

    private Cycles(DependencyGraph graph) {
        this.graph = graph;
        for (int node : graph.nodes()) {
            remaining.putIfAbsent(node, 0);
            graph.edgesFrom(node).forEach(edge -> remaining.merge(edge.to(), 1, Integer::sum));
        }
    }

    /**
     * Returns the edges of a shortest cycle in order, or an empty list if the graph is acyclic. If hundreds of
     * transactions are on cycles, only the earliest cycles are compared.
     */
    public static List<Dependency> shortest(DependencyGraph graph) {
        return new Cycles(graph).search();
    }

    private List<Dependency> search() {
        for (int node : graph.nodes()) {
            if (remaining.getOrDefault(node, -1) == 0) {
                remove(node);
            }
        }
        List<Dependency> best = List.of();
        int extraSearches = 0;
        for (int node : graph.nodes()) {
            if (remaining.containsKey(node) && (best.isEmpty() || extraSearches++ < MAX_EXTRA_SEARCHES)) {
                List<Dependency> cycle = through(graph, node, best.isEmpty() ? Integer.MAX_VALUE : best.size() - 1);
                best = cycle.isEmpty() ? best : cycle;
                remove(node);
            }
        }
        return best;
    }

    /** Removes a node, and then every node that is left without incoming edges. */
    private void remove(int first) {
        Queue<Integer> removable = new ArrayDeque<>(List.of(first));
        while (!removable.isEmpty()) {
            int node = removable.remove();
            remaining.remove(node);
            for (Dependency edge : graph.edgesFrom(node)) {
                if (remaining.containsKey(edge.to()) && remaining.merge(edge.to(), -1, Integer::sum) == 0) {
                    removable.add(edge.to());
                }
            }
        }
    }

    /**
     * Returns a shortest cycle that begins and ends at {@code start} and has at most {@code maxLength} edges, or an
     * empty list if there is none. Of several edges between two nodes, the cycle uses the one that was added first.
     */
    static List<Dependency> through(DependencyGraph graph, int start, int maxLength) {
        // exercise week11/cycle
        Map<Integer, Dependency> reachedBy = new HashMap<>();
        List<Integer> level = List.of(start);
        for (int length = 0; length < maxLength && !level.isEmpty(); length++) {
            List<Integer> nextLevel = new ArrayList<>();
            for (int node : level) {
                for (Dependency edge : graph.edgesFrom(node)) {
                    if (edge.to() == start) {
                        return pathEndingWith(edge, reachedBy);
                    }
                    if (reachedBy.putIfAbsent(edge.to(), edge) == null) {
                        nextLevel.add(edge.to());
                    }
                }
            }
            level = nextLevel;
        }
        return List.of();
        // exercise ends
    }

    /** Follows {@code reachedBy} backwards from an edge to the start of the search, which has no entry in that map. */
    private static List<Dependency> pathEndingWith(Dependency last, Map<Integer, Dependency> reachedBy) {
        List<Dependency> path = new ArrayList<>();
        for (Dependency edge = last; edge != null; edge = reachedBy.get(edge.from())) {
            path.add(edge);
        }
        Collections.reverse(path);
        return path;
    }
}
