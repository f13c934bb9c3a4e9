package kvstore.table;

import java.io.IOException;
import kvstore.base.MemoryPlan;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.io.AppendFile;

/**
 * Buffered output for a table file, with a running checksum and incremental fsyncs, like RocksDB's {@code
 * bytes_per_sync}. The fsync of a whole table would occupy the disk for long enough to stall the writers' log.
 */
final class TableOutput {
    static final int MAX_UNSYNCED_BYTES = 4 << 20;

    private static final int FIRST_BUFFER_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = AppendFile.LARGE_PIECE_BYTES;

    /** In a smaller heap, the large buffers of a flush and a compaction would take more than a sixteenth. */
    private static final boolean HAS_ROOM = MemoryPlan.OF_PROCESS.heapBytes() >= 32L * BUFFER_BYTES;

    private final AppendFile file;
    private final Crc32c crc = new Crc32c();
    private byte[] buffer = new byte[FIRST_BUFFER_BYTES];
    private final byte[] number = new byte[Long.BYTES];
    private int filled;
    private long syncedBytes;

    /** The fill level at which the buffer is flushed. */
    private int limit = FIRST_BUFFER_BYTES;

    TableOutput(AppendFile file) {
        this.file = file;
    }

    /** Returns the file offset of the next byte. */
    long position() {
        return file.size() + filled;
    }

    /** Resets the running checksum for a new block or section. */
    void begin() {
        crc.reset();
    }

    /** Writes bytes and adds them to the running checksum. */
    void write(byte[] bytes, int offset, int length) throws IOException {
        crc.update(bytes, offset, length);
        writeUnchecked(bytes, offset, length);
    }

    /** Returns the checksum of the bytes written since {@link #begin}. */
    int checksum() {
        return crc.value();
    }

    /** Writes a block's trailer, and returns the block's checksum. */
    int writeTrailer(long blockOffset, int rawBytes, byte compression) throws IOException {
        byte[] trailer = new byte[TableFormat.TRAILER_BYTES];
        LittleEndian.putInt(trailer, TableFormat.TRAILER_RAW_BYTES, rawBytes);
        trailer[TableFormat.TRAILER_COMPRESSION] = compression;
        crc.update(trailer, 0, TableFormat.TRAILER_CHECKSUM);
        LittleEndian.putLong(number, 0, blockOffset);
        crc.update(number, 0, Long.BYTES);
        int checksum = crc.value();
        LittleEndian.putInt(trailer, TableFormat.TRAILER_CHECKSUM, checksum);
        writeUnchecked(trailer, 0, trailer.length);
        return checksum;
    }

    /** Writes the buffered bytes to the file. */
    void flush() throws IOException {
        if (filled > 0) {
            file.append(buffer, 0, filled);
            filled = 0;
        }
    }

    private void writeUnchecked(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int part = Math.min(length - done, limit - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, part);
            filled += part;
            done += part;
            if (filled == limit) {
                flush();
                syncIfDue();
                beginLargePiece();
            }
        }
    }

    private void syncIfDue() throws IOException {
        if (file.size() - syncedBytes >= MAX_UNSYNCED_BYTES) {
            file.force();
            syncedBytes = file.size();
        }
    }

    /**
     * Switches to the large buffer, if it can be allocated, and aligns the end of each write to a multiple of its size.
     */
    private void beginLargePiece() {
        if (!HAS_ROOM) {
            return;
        }
        if (buffer.length < BUFFER_BYTES) {
            try {
                buffer = new byte[BUFFER_BYTES];
            } catch (OutOfMemoryError e) {
                return; // the small buffer works too
            }
        }
        limit = BUFFER_BYTES - (int) (file.size() % BUFFER_BYTES);
    }
}
