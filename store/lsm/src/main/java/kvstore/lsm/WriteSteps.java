package kvstore.lsm;

import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.memtable.Memtable;
import org.jspecify.annotations.Nullable;

/** Records the memtable steps of a write in an optional {@link Trace}. */
final class WriteSteps {
    private WriteSteps() {}

    /** Records the check for memtable space and any resulting freeze, given the views before and after. */
    static void room(@Nullable Trace trace, ReadView before, ReadView after) {
        if (trace == null) {
            return;
        }
        trace.at(Place.Kind.MEMTABLE, ReadView.ACTIVE);
        Trace.Note step = trace.note(Action.ROOM)
                .count(Figure.MEMTABLE_BYTES, before.active().usedBytes());
        if (before.active() != after.active()) {
            step.as(Outcome.DONE, "it was full, so it was frozen; a new memtable and a new log begin");
        } else if (before.frozen().size() >= Throttle.MAX_FROZEN) {
            step.as(Outcome.PASSED, "it has space, but too many memtables wait to be flushed: writers are throttled");
        } else {
            step.as(Outcome.PASSED, "it has space");
        }
    }

    static void applied(@Nullable Trace trace, Memtable active, long limitBytes) {
        if (trace == null) {
            return;
        }
        trace.at(Place.Kind.MEMTABLE, ReadView.ACTIVE);
        trace.note(Action.APPLY)
                .count(Figure.MEMTABLE_BYTES, active.usedBytes())
                .count(Figure.MEMTABLE_LIMIT, limitBytes)
                .as(Outcome.DONE, "");
    }
}
