package kvstore.serializable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import kvstore.serializable.Dependency.Kind;
import kvstore.serializable.Transaction.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The appends and reads of one key, and the dependencies that follow from them. A list only grows, so the longest read
 * is the key's version order, and every other read must be a prefix of it.
 */
final class KeyHistory {
    /** A committed transaction's read, without the transaction's own appends. */
    private record Observation(Transaction reader, List<Long> values) {}

    private final String key;
    private final Consumer<Anomaly> anomalies;
    private final Map<Long, Transaction> writers = new LinkedHashMap<>();
    private final Map<Integer, List<Long>> appendsByTransaction = new HashMap<>();
    private final List<Observation> reads = new ArrayList<>();

    /** For each version, a transaction that read it and appended to the key. */
    private final Map<List<Long>, Transaction> updaters = new HashMap<>();

    private @Nullable Observation longest;

    KeyHistory(String key, Consumer<Anomaly> anomalies) {
        this.key = key;
        this.anomalies = anomalies;
    }

    /** Records an append, whatever its transaction's outcome. All appends must be added before the first read. */
    void addAppend(Transaction writer, long value) {
        if (writers.put(value, writer) != null) {
            throw new IllegalArgumentException("a value is appended twice: key=" + key + ", value=" + value);
        }
        appendsByTransaction
                .computeIfAbsent(writer.id(), id -> new ArrayList<>())
                .add(value);
    }

    /**
     * Records a committed transaction's read, or reports why no serial execution could return it.
     *
     * @return the writers that the read proves to have committed
     */
    List<Transaction> addRead(Transaction reader, List<Long> values) {
        Observation read = new Observation(reader, values);
        Anomaly invalid = checkValues(read);
        if (invalid != null) {
            anomalies.accept(invalid);
            return List.of();
        }
        checkLostUpdate(read);
        int common = Math.min(values.size(), order().size());
        if (longest != null && !values.subList(0, common).equals(order().subList(0, common))) {
            String evidence = describe(longest) + " and " + describe(read) + "; neither is a prefix of the other";
            anomalies.accept(Anomaly.of(Anomaly.Type.INCOMPATIBLE_ORDER, evidence, longest.reader(), reader));
            return List.of();
        }
        reads.add(read);
        if (values.size() > common) {
            longest = read;
        }
        return values.subList(common, values.size()).stream().map(this::writer).toList();
    }

    private @Nullable Anomaly checkValues(Observation read) {
        Set<Long> seen = new HashSet<>();
        for (long value : read.values()) {
            Transaction writer = writers.get(value);
            if (writer == null) {
                return Anomaly.of(
                        Anomaly.Type.UNWRITTEN_VALUE,
                        describe(read) + ", but " + value + " was never appended",
                        read.reader());
            }
            List<Long> appends = appendsOf(writer);
            int index = appends.indexOf(value);
            if (!seen.add(value)) {
                return invalid(Anomaly.Type.DUPLICATE, read, value, "only once");
            } else if (writer.id() == read.reader().id()) {
                return invalid(Anomaly.Type.INTERNAL, read, value, "at another point");
            } else if (writer.outcome() == Outcome.ABORTED) {
                return invalid(Anomaly.Type.G1A, read, value, "and aborted");
            } else if (index > 0 && !seen.contains(appends.get(index - 1))) {
                return invalid(Anomaly.Type.INCOMPATIBLE_ORDER, read, value, "after " + appends.get(index - 1));
            } else if (seen.size() == read.values().size() && index < appends.size() - 1) {
                return invalid(Anomaly.Type.G1B, read, value, "and then " + appends.get(index + 1));
            }
        }
        return null;
    }

    private Anomaly invalid(Anomaly.Type type, Observation read, long value, String detail) {
        String evidence = describe(read) + ", but " + appended(value) + " " + detail;
        return Anomaly.of(type, evidence, read.reader(), writer(value));
    }

    private void checkLostUpdate(Observation read) {
        Transaction reader = read.reader();
        Transaction other = appendsOf(reader).isEmpty() ? null : updaters.putIfAbsent(read.values(), reader);
        if (other != null && other.id() != reader.id()) {
            String evidence = other.name() + " and " + reader.name() + " both read " + key + " = " + read.values()
                    + " and appended to it";
            anomalies.accept(Anomaly.of(Anomaly.Type.LOST_UPDATE, evidence, other, reader));
        }
    }

    /** Write-write: the writer of each value precedes the writer of the next value. */
    void addWriteEdges(DependencyGraph graph) {
        List<Long> order = order();
        List<Long> unobserved = unobserved(graph);
        for (int length = 1; length <= order.size(); length++) {
            long value = order.get(length - 1);
            for (long next : successors(length, unobserved)) {
                graph.add(
                        writer(value),
                        writer(next),
                        Kind.WRITE_WRITE,
                        () -> appended(next) + " to " + key + " after " + appended(value));
            }
        }
    }

    /** Write-read: the writer of a list's last value precedes the list's reader. */
    void addReadEdges(DependencyGraph graph) {
        for (Observation read : reads) {
            if (!read.values().isEmpty()) {
                long last = read.values().get(read.values().size() - 1);
                graph.add(
                        writer(last),
                        read.reader(),
                        Kind.WRITE_READ,
                        () -> describe(read) + " after " + appended(last));
            }
        }
    }

    /** Read-write: a list's reader precedes the writer of the next value. */
    void addAntiDependencies(DependencyGraph graph) {
        List<Long> unobserved = unobserved(graph);
        for (Observation read : reads) {
            for (long next : successors(read.values().size(), unobserved)) {
                graph.add(
                        read.reader(),
                        writer(next),
                        Kind.READ_WRITE,
                        () -> describe(read) + " before " + appended(next));
            }
        }
    }

    /** Returns the value that follows a prefix of the version order, or the candidates if no read has shown it. */
    private List<Long> successors(int length, List<Long> unobserved) {
        return length < order().size() ? List.of(order().get(length)) : unobserved;
    }

    /** Returns the earliest committed appends that no read returned. They follow the longest read in unknown order. */
    private List<Long> unobserved(DependencyGraph graph) {
        Set<Long> observed = new HashSet<>(order());
        Set<Integer> distinctWriters = new HashSet<>();
        return writers.keySet().stream()
                .filter(value -> !observed.contains(value)
                        && graph.nodes().contains(writer(value).id()))
                .filter(value -> distinctWriters.add(writer(value).id()))
                .sorted(Comparator.comparingLong(value -> writer(value).start()))
                .limit(DependencyGraph.MAX_UNORDERED_WRITERS)
                .toList();
    }

    private List<Long> order() {
        return longest == null ? List.of() : longest.values();
    }

    private Transaction writer(long value) {
        return Objects.requireNonNull(writers.get(value));
    }

    private List<Long> appendsOf(Transaction transaction) {
        return appendsByTransaction.getOrDefault(transaction.id(), List.of());
    }

    private String describe(Observation read) {
        return read.reader().name() + " read " + key + " = " + read.values();
    }

    private String appended(long value) {
        return writer(value).name() + " appended " + value;
    }
}
