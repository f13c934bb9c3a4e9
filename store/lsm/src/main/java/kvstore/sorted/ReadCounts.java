package kvstore.sorted;

import kvstore.explain.Figure;
import kvstore.explain.Trace;

/**
 * I/O statistics of a cursor.
 *
 * @param blocksRead the number of blocks, or other parts of a table, read from the file
 * @param blocksCached the number of blocks found in the cache
 * @param bytesCached the on-disk size of the blocks that a cursor found in the cache
 */
public record ReadCounts(long blocksRead, long blocksCached, long bytesRead, long bytesCached) {
    /** The statistics of a cursor that reads only memory. */
    public static final ReadCounts NOTHING = new ReadCounts(0, 0, 0);

    public ReadCounts(long blocksRead, long blocksCached, long bytesRead) {
        this(blocksRead, blocksCached, bytesRead, 0);
    }

    public ReadCounts plus(ReadCounts other) {
        return new ReadCounts(
                blocksRead + other.blocksRead,
                blocksCached + other.blocksCached,
                bytesRead + other.bytesRead,
                bytesCached + other.bytesCached);
    }

    Trace.Note countIn(Trace.Note step) {
        return step.count(Figure.BLOCKS_READ, blocksRead)
                .count(Figure.BLOCKS_CACHED, blocksCached)
                .count(Figure.BYTES_READ, bytesRead);
    }
}
