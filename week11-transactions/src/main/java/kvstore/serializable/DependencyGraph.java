package kvstore.serializable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import kvstore.serializable.Dependency.Kind;
import kvstore.serializable.Transaction.Outcome;

/** The committed transactions of a history, and the dependencies between them. Nodes are transaction IDs. */
public final class DependencyGraph {
    /**
     * Limits the edges from one read to writes of unknown order, which would otherwise be quadratic in number. With
     * fewer concurrent clients than this, real-time edges lead from the earliest writers to all later ones.
     */
    public static final int MAX_UNORDERED_WRITERS = 128;

    private final Map<Integer, Transaction> transactions = new LinkedHashMap<>();
    private final Map<Integer, List<Dependency>> outgoing = new LinkedHashMap<>();

    /** Creates a graph without edges. */
    public DependencyGraph(Collection<Transaction> committed) {
        List<Transaction> byStart = new ArrayList<>(committed);
        byStart.sort(Comparator.comparingLong(Transaction::start));
        for (Transaction transaction : byStart) {
            if (transactions.put(transaction.id(), transaction) != null) {
                throw new IllegalArgumentException("two transactions have the same ID: id=" + transaction.id());
            }
            outgoing.put(transaction.id(), new ArrayList<>());
        }
    }

    /** Adds an edge, unless it would lead from a transaction to itself. */
    public void add(Transaction from, Transaction to, Kind kind, Supplier<String> reason) {
        if (from.id() != to.id()) {
            edgeList(from.id()).add(new Dependency(from.id(), to.id(), kind, reason));
        }
    }

    /**
     * Orders each transaction after those that committed before it began. Edges that follow from two others are left
     * out, so a transaction has at most one incoming edge for each concurrent client.
     */
    public void addRealTimeEdges() {
        Queue<Transaction> running = new PriorityQueue<>(Comparator.comparingLong(Transaction::end));
        List<Transaction> latestFinished = new ArrayList<>();
        for (Transaction next : transactions.values()) {
            while (!running.isEmpty() && running.element().end() < next.start()) {
                Transaction finished = running.remove();
                latestFinished.removeIf(earlier -> earlier.end() < finished.start());
                latestFinished.add(finished);
            }
            for (Transaction earlier : latestFinished) {
                edgeList(earlier.id()).add(Dependency.realTime(earlier.id(), next.id()));
            }
            if (next.outcome() == Outcome.COMMITTED) { // after an unknown outcome, the commit may still be in flight
                running.add(next);
            }
        }
    }

    /** Returns the IDs of the transactions, ordered by start time. */
    public Set<Integer> nodes() {
        return Collections.unmodifiableSet(transactions.keySet());
    }

    /** Returns the edges that leave a node, in the order in which they were added. */
    public List<Dependency> edgesFrom(int node) {
        return Collections.unmodifiableList(edgeList(node));
    }

    public Transaction transaction(int node) {
        return Objects.requireNonNull(transactions.get(node));
    }

    public long edgeCount() {
        return outgoing.values().stream().mapToLong(List::size).sum();
    }

    /** Returns a copy that has only edges of the given kinds. */
    DependencyGraph restrictedTo(Set<Kind> kinds) {
        DependencyGraph copy = new DependencyGraph(transactions.values());
        outgoing.forEach((node, edges) ->
                edges.stream().filter(edge -> kinds.contains(edge.kind())).forEach(copy.edgeList(node)::add));
        return copy;
    }

    private List<Dependency> edgeList(int node) {
        return Objects.requireNonNull(outgoing.get(node));
    }
}
