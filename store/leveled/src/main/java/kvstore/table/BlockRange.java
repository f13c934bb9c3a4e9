package kvstore.table;

import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A key range resolved to the blocks that may overlap it. A cursor compares keys with the bounds only in the first and
 * last of these blocks.
 */
final class BlockRange {
    final byte @Nullable [] from;
    final byte @Nullable [] to;
    final int first;

    /** The last block, inclusive; less than {@link #first} if the range is empty. */
    final int last;

    private BlockRange(byte @Nullable [] from, byte @Nullable [] to, int first, int last) {
        this.from = from;
        this.to = to;
        this.first = first;
        this.last = last;
    }

    static BlockRange of(KeyRange range, BlockTable table) {
        byte[] from = range.from();
        byte[] to = range.to();
        if (table.misses(from, to)) {
            return new BlockRange(null, null, 0, -1);
        }
        int first = from == null ? 0 : table.index().blockOf(from);
        int last = to == null ? table.index().blocks() - 1 : table.index().blockOf(to);
        return new BlockRange(from, to, first, last);
    }
}
