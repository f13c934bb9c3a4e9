package kvstore.table;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A reverse cursor over a key range of one table. Prefix-compressed entries can only be decoded forward, so the cursor
 * buffers all entries of one restart interval and then returns them in reverse.
 */
final class DescendingCursor extends BlockCursor {

    /** The start of the range, if the current block may have smaller keys. */
    private byte @Nullable [] from;

    /** The lowest restart point of the current block decoded so far. */
    private int restart;

    /** The number of buffered entries not yet returned. The arrays below locate their keys and values. */
    private int count;

    private byte[] keys = new byte[256];
    private int[] keyEnds = new int[BlockBuilder.RESTART_INTERVAL];
    private int[] valueOffsets = new int[BlockBuilder.RESTART_INTERVAL];

    /** -1 for a tombstone. */
    private int[] valueLengths = new int[BlockBuilder.RESTART_INTERVAL];

    private boolean closed;

    DescendingCursor(BlockRange range) {
        super(range);
    }

    @Override
    public boolean next() throws IOException {
        while (count == 0) {
            if (!moreEntries()) {
                if (closed) {
                    throw new IllegalStateException("the cursor is closed");
                }
                return false;
            }
        }
        int entry = --count;
        int keyStart = entry == 0 ? 0 : keyEnds[entry - 1];
        if (from != null && Arrays.compareUnsigned(keys, keyStart, keyEnds[entry], from, 0, from.length) < 0) {
            count = 0;
            restart = 0;
            dropHugeBlock();
            return false;
        }
        showKey(keys, keyStart, keyEnds[entry] - keyStart);
        if (valueLengths[entry] < 0) {
            showTombstone();
        } else {
            showValue(iterator.bytes(), valueOffsets[entry], valueLengths[entry]);
        }
        return true;
    }

    @Override
    public void close() {
        closed = true;
        count = 0;
        restart = 0;
        super.close();
    }

    /** Buffers the entries of the previous restart interval. Returns false if there is none. */
    private boolean moreEntries() throws IOException {
        while (restart == 0) {
            if (!loadNextBlock()) {
                return false;
            }
            from = reads.from();
            restart = lastRestart() + 1;
        }
        assemble(restart - 1);
        restart--;
        return true;
    }

    /** Returns the last restart point whose interval may overlap the range, or -1 if there is none. */
    private int lastRestart() throws IOException {
        byte[] to = reads.to();
        if (to == null) {
            return iterator.restarts() - 1;
        }
        int last = iterator.restartOf(to);
        checkScan();
        return last;
    }

    private void assemble(int first) throws IOException {
        byte[] to = reads.to();
        int restarts = iterator.restarts();
        int found = 0;
        iterator.beginRestart(first);
        while ((first + 1 == restarts || !iterator.isAt(first + 1)) && iterator.next()) {
            if (to != null && iterator.compareKey(to) >= 0) {
                break;
            }
            add(found++);
        }
        checkScan();
        count = found;
    }

    private void add(int entry) {
        if (entry == keyEnds.length) {
            keyEnds = Arrays.copyOf(keyEnds, 2 * entry);
            valueOffsets = Arrays.copyOf(valueOffsets, 2 * entry);
            valueLengths = Arrays.copyOf(valueLengths, 2 * entry);
        }
        int keyStart = entry == 0 ? 0 : keyEnds[entry - 1];
        int length = iterator.keyLength();
        if (length > keys.length - keyStart) {
            keys = Arrays.copyOf(keys, 2 * (keyStart + length));
        }
        System.arraycopy(iterator.key(), 0, keys, keyStart, length);
        keyEnds[entry] = keyStart + length;
        valueOffsets[entry] = iterator.valueOffset();
        valueLengths[entry] = iterator.isTombstone() ? -1 : iterator.valueLength();
    }

    private void checkScan() throws IOException {
        if (iterator.malformed()) {
            throw reads.malformed();
        }
    }
}
