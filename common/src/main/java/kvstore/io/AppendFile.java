package kvstore.io;

import java.io.Closeable;
import java.io.IOException;

/**
 * An append-only file. Interrupting a thread neither closes the file nor truncates a write.
 *
 * <p><b>Threads.</b> One thread at a time may append. Another thread may call {@link #force} concurrently.
 *
 * <p>After an error the state of the file's tail is unknown: some of the bytes may have been written.
 */
public interface AppendFile extends Closeable {
    /**
     * The size of a huge page, and of the buffers with which large files are written. Java splits each append into
     * writes of 64 KiB. Writing it whole, so that Linux can cache it in one huge page, raises the rates of puts and gets
     * by less than a tenth.
     */
    int LARGE_PIECE_BYTES = 2 << 20;

    /** Writes all of the bytes to the operating system, after which they survive {@code kill -9}. */
    void append(byte[] bytes, int offset, int length) throws IOException;

    /** Returns the offset of the next append, which is the file's size excluding any preallocated zeros. */
    long size();

    /** Blocks until all earlier appends, and the file's length, are on stable storage. */
    void force() throws IOException;

    /** Closes the file without an fsync. Idempotent. */
    @Override
    void close() throws IOException;
}
