package kvstore.sstable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.codec.LittleEndian;
import kvstore.io.ReadFile;

/**
 * A cursor over a possibly corrupt data block that ignores checksums. It reports unreadable entries and can resume at
 * the next offset listed in the index.
 */
final class RawEntries {
    /** The maximum number of bytes needed from an entry: its key and length fields, without the value. */
    private static final int MAX_HEAD_BYTES = SsTableFormat.ENTRY_OVERHEAD_BYTES + Limits.MAX_KEY_BYTES;

    private final Path path;
    private final ReadFile file;
    private final long dataEnd;
    private final long indexEnd;
    private final DataEntry entry = new DataEntry();
    private final byte[] bytes = new byte[2 * MAX_HEAD_BYTES];
    private long start;
    private int length;
    private long position;
    private long next;

    /** @param indexEnd the end of the index block, which starts at {@code dataEnd} */
    RawEntries(Path path, ReadFile file, long dataEnd, long indexEnd) {
        this.path = path;
        this.file = file;
        this.dataEnd = dataEnd;
        this.indexEnd = indexEnd;
    }

    /**
     * Advances to the next entry, or returns {@code false} at the end of the block.
     *
     * @throws CorruptionException if the entry is malformed; call {@link #resume} to continue after it
     */
    boolean next() throws IOException {
        position = next;
        if (position >= dataEnd) {
            return false;
        }
        long room = dataEnd - position;
        load(position, dataEnd);
        int at = (int) (position - start);
        int size = entry.parse(bytes, at, length - at, room);
        if (size == DataEntry.MALFORMED) {
            throw entry.damage(path, position, room);
        }
        next = position + size;
        return true;
    }

    /** Skips to the next entry listed in the readable part of the index, or to the end of the block. */
    void resume() throws IOException {
        next = dataEnd;
        int size;
        for (long at = dataEnd; at < indexEnd; at += size) {
            load(at, indexEnd);
            int index = (int) (at - start);
            int keyLength =
                    length - index < SsTableFormat.MIN_INDEX_ENTRY_BYTES ? 0 : LittleEndian.getInt(bytes, index);
            if (keyLength <= 0 || keyLength > Math.min(Limits.MAX_KEY_BYTES, indexEnd - at)) {
                return;
            }
            size = SsTableFormat.INDEX_OVERHEAD_BYTES + keyLength;
            if (size > length - index) {
                return;
            }
            long offset = LittleEndian.getLong(bytes, index + SsTableFormat.LENGTH_BYTES + keyLength);
            if (offset > position && offset < dataEnd) {
                next = offset;
                return;
            }
        }
    }

    /** Returns the file offset of the current entry. */
    long position() {
        return position;
    }

    /** Returns the file offset at which the next entry is expected. */
    long nextPosition() {
        return next;
    }

    int keyLength() {
        return entry.keyLength();
    }

    byte[] key() {
        return Arrays.copyOfRange(bytes, entry.keyOffset(), entry.keyOffset() + entry.keyLength());
    }

    boolean isTombstone() {
        return entry.isTombstone();
    }

    int valueLength() {
        return entry.valueLength();
    }

    /** Buffers the key and the fixed-size fields of the data or index entry at the offset. */
    private void load(long offset, long end) throws IOException {
        long needed = Math.min(offset + MAX_HEAD_BYTES + SsTableFormat.OFFSET_BYTES, end);
        if (offset < start || needed > start + length) {
            length = 0;
            int read = (int) Math.min(bytes.length, end - offset);
            file.read(offset, bytes, 0, read);
            start = offset;
            length = read;
        }
    }
}
