package kvstore.sorted;

import java.io.Closeable;
import java.io.IOException;

/**
 * The internal iterator over the entries of a memtable or table. It returns each key once, in ascending or descending
 * order, and starts before the first entry. Keys and values are exposed as slices of reusable arrays, which must not be
 * modified and are valid only until the next call of {@link #next} or {@link #close}.
 *
 * <p>The current entry is stored in fields of this class rather than of its subclasses. Merging cursors of different
 * types therefore costs one virtual call per entry instead of eight, which makes a long scan over a memtable and two
 * tables take a fifth less time.
 */
public abstract class EntryCursor implements Closeable {
    /** The cursor whose fields describe the current entry: this one, or the source that it delegates to. */
    private EntryCursor shown = this;

    private byte[] keyArray = Tombstone.MARK;
    private int keyOffset;
    private int keyLength;
    private boolean tombstone;
    private byte[] valueArray = Tombstone.MARK;
    private int valueOffset;
    private int valueLength;
    private boolean isParkable;

    /** Advances to the next entry. Returns {@code false} at the end and on all later calls. */
    public abstract boolean next() throws IOException;

    @Override
    public abstract void close() throws IOException;

    /** Returns the I/O statistics so far. May also be called after {@link #close}. */
    public ReadCounts tally() {
        return ReadCounts.NOTHING;
    }

    /** Returns the cursor that decoded the current entry: this one, or one of its direct or indirect sources. */
    public final EntryCursor origin() {
        return shown;
    }

    /** Returns whether the current entry is a tombstone, which has no value. */
    public final boolean isTombstone() {
        return shown.tombstone;
    }

    public final byte[] keyArray() {
        return shown.keyArray;
    }

    public final int keyOffset() {
        return shown.keyOffset;
    }

    public final int keyLength() {
        return shown.keyLength;
    }

    public final byte[] valueArray() {
        return shown.valueArray;
    }

    public final int valueOffset() {
        return shown.valueOffset;
    }

    public final int valueLength() {
        return shown.valueLength;
    }

    /** Returns whether the {@link #origin} holds a block so large that it should be {@linkplain #park parked} while idle. */
    final boolean isParkable() {
        return shown.isParkable;
    }

    protected final void setParkable(boolean parkable) {
        isParkable = parkable;
    }

    /** Drops the current block. Only the key may be used until {@link #unpark}. */
    protected void park() {
        throw new IllegalStateException("this cursor is never parkable");
    }

    /** Reads the current block again. May be retried after a failure. */
    protected void unpark() throws IOException {
        throw new IllegalStateException("this cursor is never parkable");
    }

    /** Replaces the array of the current value by one in which it has the same offset. */
    protected final void moveValue(byte[] array) {
        valueArray = tombstone ? Tombstone.MARK : array;
    }

    /** Sets the key of the current entry. */
    @SuppressWarnings("ReferenceEquality") // asks whether it is the same array
    protected final void showKey(byte[] array, int offset, int length) {
        if (keyArray != array) { // comparing is cheaper than a reference store with its GC write barrier
            keyArray = array;
        }
        keyOffset = offset;
        keyLength = length;
    }

    /** Sets the value of the current entry. */
    @SuppressWarnings("ReferenceEquality") // asks whether it is the same array
    protected final void showValue(byte[] array, int offset, int length) {
        tombstone = false;
        if (valueArray != array) {
            valueArray = array;
        }
        valueOffset = offset;
        valueLength = length;
    }

    /** Marks the current entry as a tombstone. */
    protected final void showTombstone() {
        tombstone = true;
        valueArray = Tombstone.MARK;
        valueOffset = 0;
        valueLength = 0;
    }

    /**
     * Exposes another cursor's current entry as this cursor's, until that cursor advances or this method is called
     * again.
     */
    @SuppressWarnings("ReferenceEquality") // asks whether it is the same array
    protected final void show(EntryCursor other) {
        if (shown != other.shown) {
            shown = other.shown;
        }
    }
}
