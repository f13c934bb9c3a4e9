package kvstore.table;

import java.io.IOException;
import kvstore.Compression;
import org.jspecify.annotations.Nullable;

/** A forward cursor over a key range of one table. Reads the table block by block. */
final class AscendingCursor extends BlockCursor {
    private boolean inBlock;

    /** The end of the range, if the current block may reach it, so that each key must be compared with it. */
    private byte @Nullable [] to;

    private boolean ended;
    private boolean closed;

    AscendingCursor(BlockRange range) {
        super(range);
    }

    @Override
    public boolean next() throws IOException {
        if (inBlock && iterator.next()) {
            return show();
        }
        return nextBlock();
    }

    /** See {@link BlockReads#packed}. */
    @Nullable
    PackedBlock packedBlock(Compression compression) {
        return reads.packed(compression);
    }

    @Override
    public void close() {
        closed = true;
        ended = true;
        inBlock = false;
        super.close();
    }

    private boolean nextBlock() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        if (inBlock && iterator.malformed()) {
            throw reads.malformed();
        }
        inBlock = false;
        while (!ended && loadNextBlock()) {
            inBlock = true;
            to = reads.to();
            byte[] from = reads.from();
            if (from == null ? iterator.next() : iterator.seek(from)) {
                return show();
            }
            if (iterator.malformed()) {
                throw reads.malformed();
            }
            inBlock = false;
        }
        ended = true;
        return false;
    }

    private boolean show() {
        if (to != null && iterator.compareKey(to) >= 0) {
            ended = true;
            inBlock = false;
            dropHugeBlock();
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
