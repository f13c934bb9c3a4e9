package kvstore.serializable;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;

/**
 * One attempt of a transaction, as its client observed it.
 *
 * @param id unique in the history
 * @param start a time before the transaction could take effect, on a clock shared by all clients
 * @param end a time after the client learned the outcome; ignored if the outcome is unknown
 * @param operations in program order, without reads whose results the client never received
 */
public record Transaction(int id, Outcome outcome, long start, long end, List<Operation> operations) {
    /** What the client knows about the commit. */
    public enum Outcome {
        COMMITTED,
        /** Certainly had no effect. */
        ABORTED,
        /** May take effect at any time after its start, or never. */
        UNKNOWN
    }

    public Transaction {
        if (end < start) {
            throw new IllegalArgumentException("a transaction ends before it starts: start=" + start + ", end=" + end);
        }
        operations = List.copyOf(operations);
    }

    /** Returns the name used in reports, such as {@code T7}. */
    public String name() {
        return "T" + id;
    }

    boolean writes() {
        return writes(operations);
    }

    static boolean writes(List<Operation> operations) {
        return !operations.stream().allMatch(Operation.Read.class::isInstance);
    }

    @Override
    public String toString() {
        return name() + " (" + outcome.name().toLowerCase(Locale.ROOT) + "): "
                + operations.stream().map(Operation::toString).collect(joining(", "));
    }
}
