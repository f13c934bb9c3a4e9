package kvstore.net.link;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import kvstore.KeyRange;
import kvstore.ReadSet;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.CrossSlotException;
import kvstore.net.Slots;

/** Checks that a transaction on sharded data stays within one shard. */
public final class SingleShard {
    private SingleShard() {}

    /** Returns the ranges that a transaction reads or writes, without empty ones. */
    public static List<KeyRange> ranges(ReadSet reads, WriteBatch batch) {
        List<KeyRange> ranges = new ArrayList<>();
        reads.reads().forEach(read -> ranges.add(read.range()));
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            ranges.add(WriteBatchInternal.range(operation));
        }
        ranges.removeIf(KeyRange::isEmpty);
        return ranges;
    }

    /**
     * Returns the shard that contains all the ranges.
     *
     * @param ranges at least one, and no empty range
     * @param shardOfSlot maps a {@linkplain Slots hash slot} to any number that identifies its shard
     * @throws CrossSlotException if the ranges are not in one shard
     */
    public static int of(List<KeyRange> ranges, IntUnaryOperator shardOfSlot) {
        int shard = shardOfSlot.applyAsInt(slot(ranges.get(0)));
        for (KeyRange range : ranges) {
            if (shardOfSlot.applyAsInt(slot(range)) != shard) {
                ByteString one = ReadConditions.start(ranges.get(0));
                ByteString other = ReadConditions.start(range);
                throw new CrossSlotException("a transaction must stay within one shard, and " + Slots.text(one)
                        + " and " + Slots.text(other) + " may be in different ones; nothing was written; give the keys"
                        + " the same hash tag, such as " + Slots.suggestion(one, other));
            }
        }
        return shard;
    }

    /** Returns whether {@link #of} would succeed. */
    public static boolean hasAll(List<KeyRange> ranges, IntUnaryOperator shardOfSlot) {
        List<OptionalInt> slots = ranges.stream().map(Slots::ofRange).toList();
        return slots.stream().allMatch(OptionalInt::isPresent)
                && slots.stream()
                                .map(slot -> shardOfSlot.applyAsInt(slot.getAsInt()))
                                .distinct()
                                .count()
                        <= 1;
    }

    private static int slot(KeyRange range) {
        OptionalInt slot = Slots.ofRange(range);
        if (slot.isEmpty()) {
            throw new CrossSlotException("a transaction or atomic batch must stay within one shard, and "
                    + range.describe() + " spans shards; nothing was written; use a prefix that contains a whole hash"
                    + " tag, such as {user:1}:");
        }
        return slot.getAsInt();
    }
}
