package kvstore.wal;

import kvstore.Durability;
import kvstore.explain.Action;
import kvstore.explain.Explanation;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** Records the commit steps of a write in a {@link Trace}. */
public final class CommitSteps {
    private CommitSteps() {}

    /** @param members the number of batches in the commit group, including the leader's */
    static void leads(Trace trace, int members) {
        trace.at(Place.Kind.QUEUE, "commit queue");
        trace.note(Action.QUEUE)
                .count(Figure.BATCHES, members)
                .as(Outcome.DONE, members == 1 ? "no other thread writes" : "leads the group commit");
    }

    /** @param group the steps that the leader performed for the whole commit group */
    static void followed(Trace trace, int members, Explanation group) {
        trace.at(Place.Kind.QUEUE, "commit queue");
        trace.note(Action.QUEUE)
                .without(group.nanos())
                .count(Figure.BATCHES, members)
                .as(Outcome.DONE, "follows: another thread commits this batch");
        trace.add(group);
    }

    /** Records why the fsync, or the whole log write, was skipped, unless the durability is {@code SYNC}. */
    public static void unforced(@Nullable Trace trace, Durability durability) {
        if (trace == null || durability == Durability.SYNC) {
            return;
        }
        trace.at(Place.Kind.LOG, "log");
        trace.note(Action.FORCE)
                .count(Figure.FORCES, 0)
                .as(
                        Outcome.SKIPPED,
                        switch (durability) {
                            case INTERVAL -> "durability interval: a background thread calls fsync within a second";
                            case OS -> "durability os: the operating system decides when to write to the disk";
                            default -> "durability none: there is no log";
                        });
    }
}
