package kvstore.course.gym.workload;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import kvstore.serializable.Anomaly;
import kvstore.serializable.Dependency.Kind;
import kvstore.serializable.DependencyGraph;
import kvstore.serializable.Operation;
import kvstore.serializable.Report;
import kvstore.serializable.Transaction;
import kvstore.serializable.Transaction.Outcome;

/**
 * Checks transactions on registers whose written values are unique. Unlike a list, a register does not record the order
 * of its writes, so only three orders are inferred: {@code null} precedes every value, a value precedes the write of a
 * transaction that read it, and writes follow real time. Every reported anomaly is real, but one that depends on the
 * order of concurrent blind writes is missed.
 *
 * <p>Time is quadratic in the operations on one key, which the workload limits.
 */
final class RegisterChecker {
    record Write(String key, long value) implements Operation {
        @Override
        public String toString() {
            return "write " + key + " = " + value;
        }
    }

    /** Also identifies the version that was read. */
    record Read(String key, OptionalLong value) implements Operation {
        @Override
        public String toString() {
            return "read " + key + " = " + (value.isPresent() ? Long.toString(value.getAsLong()) : "null");
        }
    }

    /** A committed transaction's read of a key that it had not written yet. */
    private record Observation(Transaction reader, Read read) {
        @Override
        public String toString() {
            return reader.name() + " " + read;
        }
    }

    /** The writer of each version. */
    private final Map<Read, Transaction> writers = new HashMap<>();

    /** For each key, the committed transactions that wrote it. */
    private final Map<String, List<Transaction>> committedWriters = new HashMap<>();

    /** For each version, the committed transactions that read it and then wrote the key. */
    private final Map<Read, List<Transaction>> updaters = new HashMap<>();

    private final Map<Integer, Transaction> committed = new LinkedHashMap<>();
    private final Queue<Transaction> unexamined = new ArrayDeque<>();
    private final List<Observation> observations = new ArrayList<>();
    private final List<Anomaly> anomalies = new ArrayList<>();

    private RegisterChecker() {}

    static Report check(List<Transaction> history) {
        return new RegisterChecker().run(history);
    }

    private Report run(List<Transaction> history) {
        for (Transaction transaction : history) {
            for (Operation operation : transaction.operations()) {
                if (operation instanceof Write write) {
                    writers.put(versionOf(write), transaction);
                }
            }
            if (transaction.outcome() == Outcome.COMMITTED) {
                markCommitted(transaction);
            }
        }
        while (!unexamined.isEmpty()) {
            examine(unexamined.remove());
        }
        DependencyGraph graph = new DependencyGraph(committed.values());
        observations.forEach(observation -> addEdgesFromWriter(observation, graph));
        observations.forEach(observation -> addAntiDependencies(observation, graph));
        observations.forEach(this::checkStaleRead);
        graph.addRealTimeEdges();
        return Report.of(history, graph, anomalies);
    }

    private void markCommitted(Transaction transaction) {
        if (committed.putIfAbsent(transaction.id(), transaction) == null) {
            unexamined.add(transaction);
        }
    }

    private void examine(Transaction transaction) {
        Map<String, Read> written = new HashMap<>();
        Map<String, Read> firstReads = new HashMap<>();
        for (Operation operation : transaction.operations()) {
            if (operation instanceof Write write) {
                if (written.put(write.key(), versionOf(write)) == null) {
                    committedWriters
                            .computeIfAbsent(write.key(), key -> new ArrayList<>())
                            .add(transaction);
                }
                continue;
            }
            Observation observation = new Observation(transaction, (Read) operation);
            Read own = written.get(operation.key());
            if (own == null) {
                Read first = firstReads.putIfAbsent(operation.key(), observation.read());
                if (first != null && !first.equals(operation)) {
                    report(Anomaly.Type.NON_REPEATABLE_READ, observation + " after it had " + first, transaction);
                }
                if (!operation.equals(first) && checkVersion(observation)) {
                    add(observation);
                }
            } else if (!own.equals(operation)) {
                report(Anomaly.Type.INTERNAL, observation + " instead of its own write", transaction);
                checkVersion(observation);
            }
        }
    }

    /** Returns whether the read returned {@code null} or another transaction's final write, and reports it if not. */
    private boolean checkVersion(Observation observation) {
        Read read = observation.read();
        if (read.value().isEmpty()) {
            return true;
        }
        Transaction reader = observation.reader();
        Transaction writer = writers.get(read);
        if (writer == null) {
            report(Anomaly.Type.UNWRITTEN_VALUE, observation + ", which was never written", reader);
        } else if (writer.id() == reader.id()) {
            report(Anomaly.Type.INTERNAL, observation + ", which it wrote at another point", reader);
        } else if (writer.outcome() == Outcome.ABORTED) {
            report(Anomaly.Type.G1A, observation + ", but its writer " + writer.name() + " aborted", reader, writer);
        } else if (!lastWrite(writer, read.key()).equals(read.value())) {
            report(Anomaly.Type.G1B, observation + ", which " + writer.name() + " overwrote itself", reader, writer);
        } else {
            markCommitted(writer);
            return true;
        }
        return false;
    }

    private void add(Observation observation) {
        observations.add(observation);
        Transaction reader = observation.reader();
        if (isUpdate(observation)) {
            List<Transaction> all = updaters.computeIfAbsent(observation.read(), version -> new ArrayList<>());
            if (!all.isEmpty() && all.get(0).id() != reader.id()) {
                String evidence = all.get(0).name() + " and " + reader.name() + " both " + observation.read();
                report(Anomaly.Type.LOST_UPDATE, evidence + " and overwrote it", all.get(0), reader);
            }
            all.add(reader);
        }
    }

    private void addEdgesFromWriter(Observation observation, DependencyGraph graph) {
        Transaction writer = writers.get(observation.read());
        if (writer != null) {
            boolean update = isUpdate(observation);
            graph.add(
                    writer,
                    observation.reader(),
                    update ? Kind.WRITE_WRITE : Kind.WRITE_READ,
                    () -> observation + ", which " + writer.name() + " wrote" + (update ? ", and overwrote it" : ""));
        }
    }

    private void addAntiDependencies(Observation observation, DependencyGraph graph) {
        Read read = observation.read();
        List<Transaction> later = read.value().isEmpty()
                ? committedWriters.getOrDefault(read.key(), List.of())
                : updaters.getOrDefault(read, List.of());
        for (Transaction writer : later) {
            graph.add(
                    observation.reader(),
                    writer,
                    Kind.READ_WRITE,
                    () -> observation + " before " + writer.name() + " overwrote it");
        }
    }

    /** A read is stale if another write began after its value was committed, and was committed before the read. */
    private void checkStaleRead(Observation observation) {
        Transaction writer = writers.get(observation.read());
        if (writer == null) {
            return;
        }
        Transaction reader = observation.reader();
        for (Transaction later :
                committedWriters.getOrDefault(observation.read().key(), List.of())) {
            if (precedes(writer, later) && precedes(later, reader)) {
                List<String> evidence = List.of(
                        observation + ", which " + writer.name() + " wrote.",
                        later.name() + " overwrote it after " + writer.name() + " had committed.",
                        later.name() + " committed before " + reader.name() + " began.");
                anomalies.add(new Anomaly(Anomaly.Type.G_SINGLE, true, evidence, List.of(writer, later, reader)));
                return;
            }
        }
    }

    private static boolean precedes(Transaction earlier, Transaction later) {
        return earlier.outcome() == Outcome.COMMITTED && earlier.end() < later.start();
    }

    private static boolean isUpdate(Observation observation) {
        return lastWrite(observation.reader(), observation.read().key()).isPresent();
    }

    private static OptionalLong lastWrite(Transaction transaction, String key) {
        return transaction.operations().stream()
                .filter(operation ->
                        operation instanceof Write && operation.key().equals(key))
                .mapToLong(write -> ((Write) write).value())
                .reduce((earlier, later) -> later);
    }

    private static Read versionOf(Write write) {
        return new Read(write.key(), OptionalLong.of(write.value()));
    }

    private void report(Anomaly.Type type, String evidence, Transaction... transactions) {
        anomalies.add(Anomaly.of(type, evidence, transactions));
    }
}
