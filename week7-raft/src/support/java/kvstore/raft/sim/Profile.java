package kvstore.raft.sim;

import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.store.NodeFactory;
import org.jspecify.annotations.Nullable;

/** The aspect of Raft that a run focuses on. */
public enum Profile {
    /** Competing candidates, with few writes. */
    ELECTIONS,
    /** Divergent logs and their repair. */
    LOG,
    /** Reads concurrent with writes, and stale leaders that do not know that they were replaced. */
    READS,
    /** Frequently compacted logs and lagging nodes. */
    SNAPSHOTS,
    /** Membership changes. */
    MEMBERS,
    /** Nodes take turns leading a bare majority, and are interrupted at critical points. */
    RIVALS,
    /** Like {@link #RIVALS}, but each leader also changes the membership. */
    FACTIONS;

    /** Generates and executes the run for a seed. */
    Played play(long seed) {
        return play(seed, Setup.INSTALLED);
    }

    /** @param factory creates the nodes; null for {@link kvstore.raft.RaftNode} */
    Played play(long seed, @Nullable NodeFactory factory) {
        return this == RIVALS || this == FACTIONS
                ? new TurnScheduler(seed, this, factory).run()
                : new Scheduler(seed, this, factory).run();
    }

    boolean isAbout(Fault fault) {
        return switch (fault) {
            case SHORT_REIGNS -> this != SNAPSHOTS;
            case LOST_SAVES -> this == ELECTIONS || this == LOG;
            case PAUSES -> this == READS;
            case DELAYS -> this == ELECTIONS || this == READS;
            case SLOW_NETWORK -> this == ELECTIONS;
            case SNAPSHOTS -> this == SNAPSHOTS;
            case EAGER_SNAPSHOTS -> this == SNAPSHOTS || this == MEMBERS || this == FACTIONS;
            case CHANGES -> this == MEMBERS || this == FACTIONS;
            default -> false;
        };
    }
}
