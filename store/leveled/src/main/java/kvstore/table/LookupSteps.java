package kvstore.table;

import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import kvstore.sorted.ReadCounts;
import kvstore.sorted.TableSteps;
import org.jspecify.annotations.Nullable;

/** Records the steps of a lookup in a trace. All methods accept a null trace. */
final class LookupSteps {
    private LookupSteps() {}

    static void outOfRange(@Nullable Trace trace, byte[] key, TableProperties table) {
        if (trace != null) {
            TableSteps.outOfRange(trace, key, table.smallest, table.largest);
        }
    }

    static void ruledOut(@Nullable Trace trace) {
        if (trace != null) {
            trace.note(Action.FILTER).as(Outcome.SKIPPED, "the filter rules the key out");
        }
    }

    static void letThrough(@Nullable Trace trace, boolean filtered) {
        if (trace != null) {
            trace.note(Action.FILTER)
                    .as(Outcome.PASSED, filtered ? "the filter lets the key through" : "the table has no filter");
        }
    }

    static void indexed(@Nullable Trace trace, TableRoot root, Partition partition, int block, byte[] key) {
        if (trace != null) {
            PartitionHandle last = root.handle(root.partitions() - 1);
            TableSteps.indexed(
                    trace,
                    partition.handle().firstBlock() + block,
                    last.firstBlock() + last.blocks(),
                    root.steps(key) + partition.index().steps(block, key));
        }
    }

    /**
     * Records a block search.
     *
     * @param bytesRead the bytes read from the file, or 0 on a cache hit
     * @return {@code answer}, unchanged
     */
    static byte @Nullable [] searched(@Nullable Trace trace, int bytesRead, byte @Nullable [] answer) {
        if (trace != null) {
            ReadCounts read = bytesRead == 0 ? new ReadCounts(0, 1, 0) : new ReadCounts(1, 0, bytesRead);
            TableSteps.searched(trace, read, answer, "the block does not have the key");
        }
        return answer;
    }
}
