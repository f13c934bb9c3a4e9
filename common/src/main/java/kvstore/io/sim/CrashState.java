package kvstore.io.sim;

import java.util.Optional;

/**
 * A state in which a power failure may leave a disk. Its description is a stable identifier, from which {@link
 * DiskHistory#state} recreates it. Immutable.
 */
public final class CrashState {
    private final DiskHistory history;
    private final int operationCount;
    private final String kind;
    private final Survivals pending;

    CrashState(DiskHistory history, int operationCount, String kind, Survivals pending) {
        this.history = history;
        this.operationCount = operationCount;
        this.kind = kind;
        this.pending = pending;
    }

    /** Returns the number of operations before the power failure. */
    public int operationCount() {
        return operationCount;
    }

    Survivals pending() {
        return pending;
    }

    /** Describes what survived of an operation, such as {@code lost} or {@code torn at 5}; empty if it was durable. */
    public Optional<String> fateOf(int operation) {
        return pending.of(operation).map(SurvivingData::toString);
    }

    /** Returns a new disk in this state, fully durable and without locks or faults. */
    public SimulatedDisk disk() {
        return new SimulatedDisk(history.treeAfter(operationCount, pending));
    }

    /** Returns a readable report: the state's name, the last operations and their fates, and the remaining files. */
    public String describe() {
        return new CrashText(this, history.operations(), history.treeAfter(operationCount, pending)).toString();
    }

    /** For instance {@code after 17: only 12} or {@code after 17: torn 12 at 5}. */
    @Override
    public String toString() {
        return "after " + operationCount + ": " + kind;
    }
}
