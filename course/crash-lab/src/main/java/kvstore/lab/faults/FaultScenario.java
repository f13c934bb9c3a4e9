package kvstore.lab.faults;

import java.util.Locale;
import kvstore.Durability;

/** The workloads that run while a file operation fails. */
public enum FaultScenario {
    /** Sixteen commits on a new store, which is then closed. */
    COMMITS(Durability.SYNC, false, false),

    /** Commits interleaved with syncs, flushes, checkpoints and reads. */
    CALLS(Durability.SYNC, true, false),

    /** Like {@link #CALLS}, but writes are not fsynced. */
    UNFORCED(Durability.OS, true, false),

    /** Like {@link #CALLS}, but without a log. */
    UNLOGGED(Durability.NONE, true, false),

    /** Recovers a store that was killed while switching logs, then continues to use it. */
    RECOVERY(Durability.SYNC, true, true),

    /** Commits interleaved with flushes and, if the engine supports them, compactions. */
    COMPACTION(Durability.SYNC, false, false);

    private final Durability durability;
    private final boolean calls;
    private final boolean killed;

    FaultScenario(Durability durability, boolean calls, boolean killed) {
        this.durability = durability;
        this.calls = calls;
        this.killed = killed;
    }

    Durability durability() {
        return durability;
    }

    /** Whether other operations run between the commits. */
    boolean calls() {
        return calls;
    }

    /** Whether compactions run between the commits. */
    boolean compacts() {
        return this == COMPACTION;
    }

    /** Whether the scenario starts from a killed store. */
    boolean killed() {
        return killed;
    }

    /** Returns the name that reports show. */
    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }
}
