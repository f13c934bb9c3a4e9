package kvstore.serializable;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kvstore.serializable.Dependency.Kind;
import kvstore.serializable.Transaction.Outcome;

/**
 * The result of checking a history. The counts are the outcomes that the clients observed.
 *
 * @param anomalies one example of each kind that was found, in the order of {@link Anomaly.Type}
 */
public record Report(long committed, long aborted, long unknown, long edges, List<Anomaly> anomalies) {
    /** Each subgraph is searched separately, so that a short G2 cycle does not hide a more severe G0 or G1c. */
    private static final List<Set<Kind>> SUBGRAPHS = List.of(
            EnumSet.of(Kind.WRITE_WRITE),
            EnumSet.of(Kind.WRITE_WRITE, Kind.WRITE_READ),
            EnumSet.of(Kind.WRITE_WRITE, Kind.WRITE_READ, Kind.READ_WRITE));

    public Report {
        anomalies = List.copyOf(anomalies);
    }

    /** Searches the history's graph for cycles, and reports them with the anomalies that were found earlier. */
    public static Report of(List<Transaction> history, DependencyGraph graph, List<Anomaly> found) {
        Map<String, Anomaly> byName = new LinkedHashMap<>();
        found.forEach(anomaly -> byName.putIfAbsent(anomaly.name(), anomaly));
        for (List<Dependency> cycle : cycles(graph)) {
            Anomaly anomaly = Anomaly.ofCycle(cycle, graph);
            byName.putIfAbsent(anomaly.name(), anomaly);
        }
        return new Report(
                count(history, Outcome.COMMITTED),
                count(history, Outcome.ABORTED),
                count(history, Outcome.UNKNOWN),
                graph.edgeCount(),
                byName.values().stream()
                        .sorted(Comparator.comparing(Anomaly::realTime).thenComparing(Anomaly::type))
                        .toList());
    }

    private static List<List<Dependency>> cycles(DependencyGraph graph) {
        List<Dependency> shortest = Cycles.shortest(graph);
        List<List<Dependency>> cycles = new ArrayList<>();
        if (!shortest.isEmpty()) {
            SUBGRAPHS.forEach(kinds -> cycles.add(Cycles.shortest(graph.restrictedTo(kinds))));
            cycles.add(shortest);
            cycles.removeIf(List::isEmpty);
        }
        return cycles;
    }

    private static long count(List<Transaction> history, Outcome outcome) {
        return history.stream().filter(each -> each.outcome() == outcome).count();
    }

    /** Returns whether no anomaly was found. */
    public boolean isValid() {
        return anomalies.isEmpty();
    }

    /** Returns the counts on one line. */
    public String totals() {
        return committed + " committed, " + aborted + " aborted, " + unknown + " unknown, " + edges + " edges";
    }

    /** Returns the totals, followed by the anomalies. */
    @Override
    public String toString() {
        return totals()
                + (isValid()
                        ? ": no anomalies"
                        : anomalies.stream().map(Anomaly::toString).collect(joining("\n", "\n", "")));
    }
}
