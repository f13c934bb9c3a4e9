package kvstore.serializable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Transaction.Outcome;

/**
 * Checks that a list-append history is strictly serializable: that running its committed transactions one at a time,
 * in an order consistent with real time, explains every read.
 *
 * <p>Trying every order would take exponential time. But a list records the order of its appends, so the reads reveal
 * which transactions must precede which. A valid order exists if each read is plausible by itself and those
 * dependencies have no cycle.
 */
public final class Serializability {
    private final Map<String, KeyHistory> keys = new LinkedHashMap<>();
    private final Map<Integer, Transaction> committed = new LinkedHashMap<>();
    private final Queue<Transaction> unexamined = new ArrayDeque<>();
    private final List<Anomaly> anomalies = new ArrayList<>();

    private Serializability() {}

    /**
     * Checks a history of {@link Append} and {@link Read} operations on keys that were initially absent.
     *
     * @throws IllegalArgumentException if an ID is used twice, or a value is appended to a key twice
     */
    public static Report check(List<Transaction> history) {
        if (history.stream().map(Transaction::id).distinct().count() < history.size()) {
            throw new IllegalArgumentException("the transactions of a history need distinct IDs");
        }
        return new Serializability().run(history);
    }

    private Report run(List<Transaction> history) {
        for (Transaction transaction : history) {
            for (Operation operation : transaction.operations()) {
                if (operation instanceof Append append) {
                    key(append.key()).addAppend(transaction, append.value());
                }
            }
            if (transaction.outcome() == Outcome.COMMITTED) {
                markCommitted(transaction);
            }
        }
        while (!unexamined.isEmpty()) {
            examineReads(unexamined.remove());
        }
        DependencyGraph graph = new DependencyGraph(committed.values());
        keys.values().forEach(key -> key.addWriteEdges(graph));
        keys.values().forEach(key -> key.addReadEdges(graph));
        keys.values().forEach(key -> key.addAntiDependencies(graph));
        graph.addRealTimeEdges();
        return Report.of(history, graph, anomalies);
    }

    /** Also called for a transaction with an unknown outcome, once a committed read has returned one of its appends. */
    private void markCommitted(Transaction transaction) {
        if (committed.putIfAbsent(transaction.id(), transaction) == null) {
            unexamined.add(transaction);
        }
    }

    /** Each read must return one fixed version of the key, followed by the transaction's own appends so far. */
    private void examineReads(Transaction transaction) {
        Map<String, List<Long>> ownAppends = new HashMap<>();
        Map<String, List<Long>> versions = new HashMap<>();
        for (Operation operation : transaction.operations()) {
            List<Long> own = ownAppends.computeIfAbsent(operation.key(), key -> new ArrayList<>());
            if (operation instanceof Append append) {
                own.add(append.value());
                continue;
            }
            List<Long> values = ((Read) operation).values();
            int split = Math.max(0, values.size() - own.size());
            List<Long> version = values.subList(0, split);
            List<Long> earlier = versions.putIfAbsent(operation.key(), version);
            if (!values.subList(split, values.size()).equals(own)) {
                String evidence = transaction.name() + " " + operation + ", which does not end with its appends " + own;
                anomalies.add(Anomaly.of(Anomaly.Type.INTERNAL, evidence, transaction));
            } else if (!version.equals(earlier)) {
                key(operation.key()).addRead(transaction, version).forEach(this::markCommitted);
                if (earlier != null) {
                    String evidence = transaction.name() + " " + operation + " after it had read " + earlier;
                    anomalies.add(Anomaly.of(Anomaly.Type.NON_REPEATABLE_READ, evidence, transaction));
                }
            }
        }
    }

    private KeyHistory key(String key) {
        return keys.computeIfAbsent(key, name -> new KeyHistory(name, anomalies::add));
    }
}
