package kvstore.table;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A key range resolved to the blocks that may overlap it, one partition at a time. A cursor compares keys with the
 * bounds only in the first and last of these blocks.
 */
final class BlockRange {
    private final TablePartitions table;
    private final byte @Nullable [] from;
    private final byte @Nullable [] to;

    /** The direction: 1 or -1. */
    final int step;

    private boolean started;
    private boolean ended;
    private int firstPartition;
    private int lastPartition;
    private int partition;

    /** The first block of the range in the current partition. */
    int first;

    /** The last such block, inclusive; less than {@link #first} if there is none. */
    int last = -1;

    /** @param empty whether the range is known to miss the table, so that nothing needs to be read */
    BlockRange(TablePartitions table, byte @Nullable [] from, byte @Nullable [] to, boolean forward, boolean empty) {
        this.table = table;
        this.from = from;
        this.to = to;
        this.step = forward ? 1 : -1;
        this.ended = empty;
    }

    /** Moves to the next partition and returns it, or null at the end. A failure leaves the position unchanged. */
    @Nullable
    TableBlocks nextPartition() throws IOException {
        if (ended) {
            return null;
        }
        TableRoot root = table.root();
        if (!started) {
            firstPartition = from == null ? 0 : root.partitionOf(from);
            lastPartition = to == null ? root.partitions() - 1 : root.partitionOf(to);
            partition = (step > 0 ? firstPartition : lastPartition) - step;
            started = true;
        }
        int next = partition + step;
        if (next < firstPartition || next > lastPartition) {
            end();
            return null;
        }
        TableBlocks blocks = table.get(root, next);
        BlockIndex index = blocks.index();
        partition = next;
        first = from != null && next == firstPartition ? index.blockOf(from) : 0;
        last = to != null && next == lastPartition ? index.blockOf(to) : index.blocks() - 1;
        return blocks;
    }

    /** Returns the start of the range if a block of the current partition may have smaller keys. */
    byte @Nullable [] startIn(int block) {
        return block == first && partition == firstPartition ? from : null;
    }

    /** Returns the end of the range if a block of the current partition may reach it. */
    byte @Nullable [] endIn(int block) {
        return block == last && partition == lastPartition ? to : null;
    }

    /** Skips all remaining blocks. */
    void end() {
        ended = true;
        last = -1;
    }
}
