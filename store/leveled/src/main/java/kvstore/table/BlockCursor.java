package kvstore.table;

import java.io.IOException;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.ReadCounts;

/** The base of a table's forward and reverse cursors: it holds the current block, and can drop a huge one for a while. */
abstract class BlockCursor extends EntryCursor {
    final BlockReads reads;
    final BlockIterator iterator = new BlockIterator();

    BlockCursor(BlockRange range) {
        this.reads = new BlockReads(range);
    }

    /** Positions the iterator before the first entry of the next block. Returns false if there is none. */
    final boolean loadNextBlock() throws IOException {
        dropHugeBlock();
        if (!reads.next()) {
            return false;
        }
        iterator.begin(reads.bytes(), reads.start(), reads.end());
        setParkable(reads.isHuge());
        return true;
    }

    /** Call when no further entry of the current block is needed. */
    final void dropHugeBlock() {
        if (reads.isHuge()) {
            park();
        }
    }

    @Override
    protected final void park() {
        reads.dropBuffers();
        useBuffer();
    }

    @Override
    protected final void unpark() throws IOException {
        reads.reload();
        useBuffer();
    }

    private void useBuffer() {
        iterator.move(reads.bytes());
        moveValue(reads.bytes());
    }

    @Override
    public final ReadCounts tally() {
        return reads.tally();
    }

    @Override
    public void close() {
        reads.clear();
        useBuffer();
    }
}
