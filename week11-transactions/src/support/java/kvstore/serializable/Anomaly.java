package kvstore.serializable;

import java.util.ArrayList;
import java.util.List;
import kvstore.serializable.Dependency.Kind;

/**
 * Evidence that a history is not strictly serializable.
 *
 * @param realTime whether the evidence includes real-time order, so that the history may still be serializable
 * @param evidence sentences; for a cycle, one for each edge
 * @param transactions the transactions that the evidence names
 */
public record Anomaly(Type type, boolean realTime, List<String> evidence, List<Transaction> transactions) {
    /** The kinds of anomaly. Names that begin with G are Adya's. */
    public enum Type {
        UNWRITTEN_VALUE("unwritten-value", "a read returned a value that no transaction wrote"),
        DUPLICATE("duplicate", "one append took effect twice"),
        INTERNAL("internal", "a read contradicts its own transaction"),
        INCOMPATIBLE_ORDER("incompatible-order", "no single order of the writes explains the reads"),
        G0("G0", "write cycle"),
        G1A("G1a", "aborted read"),
        G1B("G1b", "intermediate read"),
        G1C("G1c", "circular information flow"),
        NON_REPEATABLE_READ("non-repeatable-read", "a transaction read two versions of a key"),
        LOST_UPDATE("lost-update", "two transactions updated the same version"),
        G_SINGLE("G-single", "a cycle with one anti-dependency, such as read skew or a stale read"),
        G2("G2", "a cycle with several anti-dependencies, such as write skew");

        private final String label;
        private final String meaning;

        Type(String label, String meaning) {
            this.label = label;
            this.meaning = meaning;
        }
    }

    public Anomaly {
        evidence = List.copyOf(evidence);
        transactions = List.copyOf(transactions);
    }

    /** Creates an anomaly that is not a cycle. */
    public static Anomaly of(Type type, String evidence, Transaction... transactions) {
        return new Anomaly(type, false, List.of(evidence + "."), List.of(transactions));
    }

    /** Names a cycle after the kinds of its edges. */
    static Anomaly ofCycle(List<Dependency> cycle, DependencyGraph graph) {
        List<Dependency> edges = joinRealTimeEdges(cycle);
        List<Kind> kinds = edges.stream().map(Dependency::kind).toList();
        long antiDependencies = kinds.stream().filter(Kind.READ_WRITE::equals).count();
        Type type;
        if (antiDependencies == 0) {
            type = kinds.contains(Kind.WRITE_READ) ? Type.G1C : Type.G0;
        } else {
            type = antiDependencies == 1 ? Type.G_SINGLE : Type.G2;
        }
        return new Anomaly(
                type,
                kinds.contains(Kind.REAL_TIME),
                edges.stream().map(Dependency::toString).toList(),
                edges.stream().map(edge -> graph.transaction(edge.from())).toList());
    }

    /** Replaces consecutive real-time edges with the single edge that they imply. */
    private static List<Dependency> joinRealTimeEdges(List<Dependency> cycle) {
        List<Dependency> joined = new ArrayList<>();
        for (Dependency edge : cycle) {
            int last = joined.size() - 1;
            if (edge.kind() == Kind.REAL_TIME && last >= 0 && joined.get(last).kind() == Kind.REAL_TIME) {
                joined.set(last, Dependency.realTime(joined.get(last).from(), edge.to()));
            } else {
                joined.add(edge);
            }
        }
        return joined;
    }

    /** Returns the name, such as {@code G2} or {@code G-single-realtime}. */
    public String name() {
        return type.label + (realTime ? "-realtime" : "");
    }

    /** Returns the name, the transactions and the evidence, on several lines. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(List.of(name() + ": " + type.meaning));
        transactions.stream().distinct().forEach(transaction -> lines.add("  " + transaction));
        evidence.forEach(sentence -> lines.add("  " + sentence));
        return String.join("\n", lines);
    }
}
