package kvstore.sstable;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import kvstore.Limits;
import kvstore.codec.LittleEndian;
import kvstore.codec.Printable;
import kvstore.io.AppendFile;

/**
 * Writes a sorted table from entries added in key order.
 *
 * <p><b>Format.</b> See {@code docs/formats/sstable.md}. The file is not a valid table until {@link #finish} returns.
 *
 * <p><b>Durability.</b> The writer does not fsync, close or rename the file; the caller publishes it.
 *
 * <p><b>Errors.</b> An invalid entry causes an {@link IllegalArgumentException} before any of it is written. After a
 * failed write the file's contents are unknown, and the writer rejects all further writes.
 *
 * <p><b>Memory.</b> A write buffer (64 KiB at first, then {@link AppendFile#LARGE_PIECE_BYTES}), the index (the key
 * plus 12 bytes per entry), and 4 bytes per 4 KiB written.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class SsTableWriter {
    private enum State {
        OPEN,
        FINISHED,
        FAILED
    }

    private final ChunkWriter out;
    private final long maxEntries;
    private final IndexBlock index = new IndexBlock();
    private final byte[] number = new byte[Long.BYTES];
    private byte[] lastKey = new byte[0];
    private int lastKeyLength;
    private long entries;
    private State state = State.OPEN;

    /** @param file the new, empty file */
    public SsTableWriter(AppendFile file) {
        this(file, SsTableFormat.MAX_ENTRIES);
    }

    SsTableWriter(AppendFile file, long maxEntries) {
        if (file.size() != 0) {
            throw new IllegalArgumentException("a table begins at the start of its file: sizeBytes=" + file.size());
        }
        this.out = new ChunkWriter(file);
        this.maxEntries = maxEntries;
    }

    /**
     * Adds a key and its value. Both are copied.
     *
     * @throws IllegalArgumentException if the key is not greater than the previous key, a length violates {@link
     *     Limits}, or the table already has the maximum number of entries
     */
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException {
        Objects.checkFromIndexSize(valueOffset, valueLength, value.length);
        if (valueLength > Limits.MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value has at most " + Limits.MAX_VALUE_BYTES + " bytes (64 MiB): valueBytes=" + valueLength);
        }
        checkKey(key, keyOffset, keyLength);
        state = State.FAILED;
        writeKey(key, keyOffset, keyLength);
        writeInt(valueLength);
        out.write(value, valueOffset, valueLength);
        state = State.OPEN;
    }

    /** Like {@link #add}, but adds a tombstone. */
    public void addTombstone(byte[] key, int keyOffset, int keyLength) throws IOException {
        checkKey(key, keyOffset, keyLength);
        state = State.FAILED;
        writeKey(key, keyOffset, keyLength);
        writeInt(SsTableFormat.TOMBSTONE);
        state = State.OPEN;
    }

    /** Completes the table by writing the index, the checksums and the footer. No entries can be added afterwards. */
    public void finish() throws IOException {
        checkOpen();
        state = State.FAILED;
        long indexOffset = out.position();
        index.writeTo(out);
        out.finish(new Footer(indexOffset, entries));
        state = State.FINISHED;
    }

    /** Returns the number of entries added. */
    public long entries() {
        return entries;
    }

    private void checkOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException(
                    state == State.FINISHED
                            ? "the table is finished"
                            : "an earlier write failed: the file is unusable");
        }
    }

    private void checkKey(byte[] key, int offset, int length) {
        checkOpen();
        Objects.checkFromIndexSize(offset, length, key.length);
        if (length == 0 || length > Limits.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key has 1 to " + Limits.MAX_KEY_BYTES + " bytes (64 KiB): keyBytes=" + length);
        }
        if (Arrays.compareUnsigned(lastKey, 0, lastKeyLength, key, offset, offset + length) >= 0) {
            throw new IllegalArgumentException("keys must be strictly ascending: last="
                    + Printable.abbreviated(Arrays.copyOf(lastKey, lastKeyLength))
                    + ", key=" + Printable.abbreviated(Arrays.copyOfRange(key, offset, offset + length)));
        }
        if (entries == maxEntries) {
            throw new IllegalArgumentException("a table has at most " + maxEntries + " entries");
        }
    }

    /** Adds the key to the index, writes its length and bytes, copies it to {@link #lastKey}, and counts the entry. */
    private void writeKey(byte[] key, int offset, int length) throws IOException {
        index.add(key, offset, length, out.position());
        writeInt(length);
        out.write(key, offset, length);
        if (lastKey.length < length) {
            lastKey = new byte[Math.max(length, 2 * lastKey.length)];
        }
        System.arraycopy(key, offset, lastKey, 0, length);
        lastKeyLength = length;
        entries++;
    }

    private void writeInt(int value) throws IOException {
        LittleEndian.putInt(number, 0, value);
        out.write(number, 0, Integer.BYTES);
    }
}
