package kvstore.sorted;

import java.util.Arrays;
import kvstore.codec.Printable;
import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** Records lookup steps in a {@link Trace}, with the same wording for memtables and all table formats. */
public final class TableSteps {
    private static final int SHOWN_BYTES = 40;

    private TableSteps() {}

    /** Records that the key is outside the table's key range. */
    public static void outOfRange(Trace trace, byte[] key, byte[] smallest, byte[] largest) {
        String why = smallest.length == 0
                ? "it has no keys"
                : Arrays.compareUnsigned(key, smallest) < 0
                        ? "the key is before the first key, " + shown(smallest)
                        : "the key is after the last key, " + shown(largest);
        trace.note(Action.RANGE).as(Outcome.SKIPPED, why);
    }

    /** Records that the index selected the only block that can contain the key. */
    public static void indexed(Trace trace, int block, int blocks, int steps) {
        trace.note(Action.INDEX)
                .count(Figure.BLOCK, block)
                .count(Figure.BLOCKS, blocks)
                .count(Figure.STEPS, steps)
                .as(Outcome.PASSED, "the only block that can have the key");
    }

    /** Records the result and the I/O of searching a table block. */
    public static void searched(Trace trace, ReadCounts read, byte @Nullable [] answer, String ifAbsent) {
        answered(read.countIn(trace.note(Action.BLOCK)), answer, ifAbsent);
    }

    /** Records the final result of a lookup in a memtable or table. */
    public static void answered(Trace.Note step, byte @Nullable [] answer, String ifAbsent) {
        if (answer == null) {
            step.as(Outcome.ABSENT, ifAbsent);
        } else if (Tombstone.is(answer)) {
            step.as(Outcome.DELETED, "a tombstone: older tables are not searched");
        } else {
            step.count(Figure.VALUE_BYTES, answer.length).as(Outcome.FOUND, "");
        }
    }

    /**
     * Returns the number of probes made by a binary search with the given result, which determines all of its probes.
     *
     * @param from the lowest possible result
     * @param to the highest possible result; only lower indexes are probed
     */
    public static int binarySearch(int from, int to, int found) {
        int steps = 0;
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (middle < found) {
                low = middle + 1;
            } else {
                high = middle;
            }
            steps++;
        }
        return steps;
    }

    /** Formats a key for display, truncating it if it is long. */
    public static String shown(byte[] key) {
        return key.length <= SHOWN_BYTES ? Printable.of(key) : Printable.of(key, 0, SHOWN_BYTES) + "...";
    }
}
