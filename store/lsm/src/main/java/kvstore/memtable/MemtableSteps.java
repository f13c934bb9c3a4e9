package kvstore.memtable;

import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import kvstore.sorted.TableSteps;
import org.jspecify.annotations.Nullable;

/**
 * Records a memtable lookup in a {@link Trace}. The search itself counts nothing, because in a small list counting a
 * step costs as much as the step. The search is instead repeated afterwards to count its steps.
 */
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

    /** @param node the node found, or 0 */
    static void searched(Trace trace, SkipList list, ExpressLane lane, byte[] key, int node, byte @Nullable [] answer) {
        Trace.Note step = trace.note(Action.SEARCH).count(Figure.STEPS, steps(list, lane, key));
        TableSteps.answered(step, answer, node == 0 ? "" : "all its versions are newer than this read");
    }

    /** Returns the number of nodes that a search compares with the key. Concurrent inserts may increase the count. */
    static int steps(SkipList list, ExpressLane express, byte[] key) {
        Nodes nodes = list.nodes();
        ExpressLane lane = express;
        int place = lane.placeBefore(key, 0, key.length, nodes);
        if (lane.crowdedAfter(place, nodes)) {
            lane = ExpressLane.EMPTY;
            place = -1;
        }
        int node = lane.node(place, nodes);
        int stop = lane.nodeAfter(place);
        int steps = 0;
        for (int level = lane.levelsBelow() - 1; level >= 0; level--) {
            for (int next = nodes.next(node, level); next != stop && next != 0; next = nodes.next(node, level)) {
                steps++;
                int order = nodes.compare(key, 0, key.length, next);
                if (order == 0) {
                    return steps;
                }
                if (order < 0) {
                    stop = next;
                    break;
                }
                node = next;
            }
        }
        return steps;
    }
}
