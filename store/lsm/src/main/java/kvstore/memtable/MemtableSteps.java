package kvstore.memtable;

import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import kvstore.sorted.TableSteps;
import org.jspecify.annotations.Nullable;

/** Records a memtable lookup in a {@link Trace}. */
final class MemtableSteps {
    private MemtableSteps() {}

    static void ruledOut(@Nullable Trace trace) {
        if (trace != null) {
            trace.note(Action.FILTER).as(Outcome.SKIPPED, "the filter rules the key out");
        }
    }

    static void deletedByRange(@Nullable Trace trace) {
        if (trace != null) {
            trace.note(Action.SEARCH).as(Outcome.DELETED, "a range tombstone: older tables are not searched");
        }
    }

    /** @param entry the entry found, or {@link Entries#NONE} */
    static void searched(Trace trace, int pages, int entry, byte @Nullable [] answer) {
        Trace.Note step = trace.note(Action.SEARCH).count(Figure.STEPS, pages);
        TableSteps.answered(step, answer, entry == Entries.NONE ? "" : "all its versions are newer than this read");
    }
}
