package kvstore.sstable;

import java.io.IOException;
import kvstore.base.LargeBuffers;
import kvstore.codec.Crc32c;
import kvstore.sorted.ReadCounts;
import kvstore.sorted.ScanBuffers;

/**
 * A cursor's read-ahead buffer over a table file, holding only verified data. It slides forwards or backwards with the
 * cursor. Reads start small, because most scans are short, and double in size from the third read on.
 *
 * <p>A failed read does not advance the window, so the cursor's step can be retried.
 */
final class ReadWindow {
    static final int FIRST_READ_BYTES = SsTableFormat.CHUNK_BYTES;
    static final int MAX_READ_BYTES = 128 << 10;

    /** A buffer that grew beyond this size for a large entry is released once smaller entries follow. */
    private static final int KEPT_BYTES = 1 << 20;

    private static final byte[] NOTHING = new byte[0];

    private final ChecksummedFile file;
    private final Crc32c crc = new Crc32c();
    private byte[] bytes = NOTHING;
    private long start;
    private int length;
    private int readBytes = FIRST_READ_BYTES;
    private long reads;
    private long bytesRead;

    ReadWindow(ChecksummedFile file) {
        this.file = file;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the index in {@link #bytes} of a file offset. */
    int index(long offset) {
        return (int) (offset - start);
    }

    /** Returns the number of buffered bytes from the offset on; zero or negative if there are none. */
    int available(long offset) {
        return offset < start ? 0 : (int) Math.min(Integer.MAX_VALUE, start + length - offset);
    }

    /**
     * Slides forwards, so that at least {@code needed} bytes are buffered from the offset on.
     *
     * @param limit the offset at which the scan ends
     */
    void forward(long offset, int needed, long limit) throws IOException {
        boolean adjoins = offset >= start && offset <= start + length && length > 0;
        int kept = adjoins ? available(offset) : 0;
        long from = adjoins ? start + length : SsTableFormat.chunkStart(offset);
        long ahead = Math.min(from + readBytes, file.chunksEnd(limit));
        int read = (int) (Math.max(ahead, file.chunksEnd(offset + needed)) - from);
        keep(adjoins ? index(offset) : 0, kept, 0, kept + read);
        start = from - kept;
        length = kept;
        file.read(from, bytes, kept, read, crc);
        length = kept + read;
        readMore(read);
    }

    /**
     * Slides backwards, so that all bytes between the two offsets are buffered.
     *
     * @param limit the offset at which the scan ends; read-ahead stops there
     */
    void backward(long from, long to, long limit) throws IOException {
        boolean adjoins = to >= start && to <= start + length && length > 0;
        int kept = adjoins ? index(to) : 0;
        long end = adjoins ? start : file.chunksEnd(to);
        long ahead = Math.max(SsTableFormat.chunkStart(Math.max(end - readBytes, 0)), SsTableFormat.chunkStart(limit));
        long begin = Math.min(ahead, SsTableFormat.chunkStart(from));
        int read = (int) (end - begin);
        keep(0, kept, read, kept + read);
        length = 0;
        file.read(begin, bytes, 0, read, crc);
        start = begin;
        length = kept + read;
        readMore(read);
    }

    /** Returns the I/O statistics so far. */
    ReadCounts tally() {
        return new ReadCounts(reads, 0, bytesRead);
    }

    /** Releases the buffer. */
    void clear() {
        byte[] used = bytes;
        bytes = NOTHING;
        length = 0;
        ScanBuffers.putBack(used);
        LargeBuffers.retained(LargeBuffers.sizeOf(used), 0);
    }

    /** Resizes the buffer if necessary, and moves the bytes that are still needed. */
    @SuppressWarnings("ReferenceEquality") // asks whether it is the same array
    private void keep(int from, int count, int to, int capacity) {
        byte[] target = bytes;
        if (capacity > bytes.length || (bytes.length > KEPT_BYTES && capacity <= KEPT_BYTES)) {
            // Allocate some slack, because the number of bytes kept varies.
            target = ScanBuffers.take(capacity + SsTableFormat.CHUNK_BYTES + capacity / 8);
        }
        System.arraycopy(bytes, from, target, to, count);
        if (target != bytes) {
            ScanBuffers.putBack(bytes);
            LargeBuffers.retained(LargeBuffers.sizeOf(bytes), LargeBuffers.sizeOf(target));
        }
        bytes = target;
    }

    private void readMore(int read) {
        reads++;
        bytesRead += read;
        if (reads > 1) {
            readBytes = Math.min(readBytes * 2, MAX_READ_BYTES);
        }
    }
}
