package kvstore.serializable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Delete;
import kvstore.serializable.Operation.Put;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Transaction.Outcome;

/**
 * Checks that a list-append history is strictly serializable: that running its committed transactions one at a time,
 * in an order consistent with real time, explains every read.
 *
 * <p>Trying every order would take exponential time. But a list records the order of its appends, so the reads reveal
 * which transactions must precede which. A valid order exists if each read is plausible by itself and those
 * dependencies have no cycle.
 *
 * <p>Puts and deletes erase that record. Transactions that are connected to one by shared keys are checked by {@link
 * OrderSearch} instead. Like linearizability, strict serializability can be checked separately on disjoint keys.
 */
public final class Serializability {
    private final Map<String, KeyHistory> keys = new LinkedHashMap<>();
    private final Map<Integer, Transaction> committed = new LinkedHashMap<>();
    private final Queue<Transaction> unexamined = new ArrayDeque<>();
    private final List<Anomaly> anomalies = new ArrayList<>();

    private Serializability() {}

    /**
     * Checks a history of operations on keys that were initially absent.
     *
     * @throws IllegalArgumentException if an ID is used twice, a value is appended twice to an append-only key, a key
     *     with a TTL is appended to without a read, or puts and deletes leave too many orders to search
     */
    public static Report check(List<Transaction> history) {
        if (history.stream().map(Transaction::id).distinct().count() < history.size()) {
            throw new IllegalArgumentException("the transactions of a history need distinct IDs");
        }
        return new Serializability().run(history);
    }

    private Report run(List<Transaction> history) {
        Map<Integer, Transaction> appendOnly = new LinkedHashMap<>();
        Map<String, List<Transaction>> byKey = new HashMap<>();
        Set<String> overwritten = new LinkedHashSet<>();
        for (Transaction transaction : history) {
            appendOnly.put(transaction.id(), transaction);
            for (Operation operation : transaction.operations()) {
                byKey.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(transaction);
                if (operation instanceof Put || operation instanceof Delete) {
                    overwritten.add(operation.key());
                }
            }
        }
        for (String key : overwritten) {
            new OrderSearch(removeConnected(key, byKey, appendOnly))
                    .findAnomaly()
                    .ifPresent(anomalies::add);
        }
        DependencyGraph graph = inferDependencies(appendOnly.values());
        return Report.of(history, graph, anomalies);
    }

    /** Removes and returns the remaining transactions that are connected to a key by a chain of shared keys. */
    private static List<Transaction> removeConnected(
            String key, Map<String, List<Transaction>> byKey, Map<Integer, Transaction> remaining) {
        List<Transaction> connected = new ArrayList<>();
        Queue<String> reached = new ArrayDeque<>(List.of(key));
        while (!reached.isEmpty()) {
            for (Transaction transaction : byKey.getOrDefault(reached.remove(), List.of())) {
                if (remaining.remove(transaction.id()) != null) {
                    connected.add(transaction);
                    transaction.operations().forEach(operation -> reached.add(operation.key()));
                }
            }
        }
        return connected;
    }

    private DependencyGraph inferDependencies(Collection<Transaction> history) {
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
        return graph;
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
