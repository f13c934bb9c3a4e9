package kvstore.table;

import java.io.IOException;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.ReadCounts;

/** A forward cursor over a key range of one table. Reads the table block by block. */
final class AscendingCursor extends EntryCursor {
    private final TableBlocks blocks;
    private final BlockRange range;
    private final BlockReads reads;
    private final BlockIterator iterator = new BlockIterator();

    /** The current block; one less than the first block until iteration starts. */
    private int block;

    private boolean inBlock;

    /**
     * Whether the current block may contain keys past the end of the range, so that each key must be compared with it.
     */
    private boolean compares;

    private boolean ended;
    private boolean closed;

    AscendingCursor(TableBlocks blocks, BlockRange range) {
        this.blocks = blocks;
        this.range = range;
        this.reads = new BlockReads(blocks, range.first, range.last);
        this.block = range.first - 1;
    }

    @Override
    public boolean next() throws IOException {
        if (inBlock && iterator.next()) {
            return show();
        }
        return nextBlock();
    }

    @Override
    public ReadCounts tally() {
        return reads.tally();
    }

    @Override
    public void close() {
        closed = true;
        ended = true;
        inBlock = false;
        reads.clear();
    }

    private boolean nextBlock() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        if (inBlock && iterator.malformed()) {
            throw blocks.malformed(block);
        }
        inBlock = false;
        while (!ended && block < range.last) {
            reads.forward(block + 1);
            block++;
            inBlock = true;
            compares = range.to != null && block == range.last;
            iterator.begin(reads.bytes(), reads.start(), reads.end());
            byte[] from = block == range.first ? range.from : null;
            if (from == null ? iterator.next() : iterator.seek(from)) {
                return show();
            }
            if (iterator.malformed()) {
                throw blocks.malformed(block);
            }
            inBlock = false;
        }
        ended = true;
        return false;
    }

    private boolean show() {
        byte[] to = range.to;
        if (compares && to != null && iterator.compareKey(to) >= 0) {
            ended = true;
            inBlock = false;
            return false;
        }
        showKey(iterator.key(), 0, iterator.keyLength());
        if (iterator.isTombstone()) {
            showTombstone();
        } else {
            showValue(iterator.bytes(), iterator.valueOffset(), iterator.valueLength());
        }
        return true;
    }
}
