package kvstore.directory;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;

/**
 * A file that an engine has written to an {@link OverlayDisk}. The contents are kept in chunks, so that a growing file
 * is never copied. Closing and fsyncing do nothing.
 *
 * <p><b>Threads.</b> As for {@link AppendFile} and {@link ReadFile}. A file is complete before it is read.
 */
final class MemoryFile implements OverlayDisk.OverlayFile, AppendFile, ReadFile {
    private static final int CHUNK_BYTES = 16 << 10;

    private final Path path;
    private final boolean discarding;
    private final List<byte[]> chunks = new ArrayList<>();

    /** Written after the chunks, and so publishes them. */
    private volatile long size;

    private MemoryFile(Path path, boolean discarding, long size) {
        this.path = path;
        this.discarding = discarding;
        this.size = size;
    }

    static MemoryFile empty(Path path) {
        return new MemoryFile(path, false, 0);
    }

    /** Returns a file that keeps only its size, and cannot be read. */
    static MemoryFile discarding(Path path, long size) {
        return new MemoryFile(path, true, size);
    }

    @Override
    public void append(byte[] bytes, int offset, int length) {
        long end = size;
        int done = 0;
        while (!discarding && done < length) {
            int start = (int) ((end + done) % CHUNK_BYTES);
            if (start == 0) {
                chunks.add(new byte[CHUNK_BYTES]);
            }
            int piece = Math.min(length - done, CHUNK_BYTES - start);
            System.arraycopy(bytes, offset + done, chunks.getLast(), start, piece);
            done += piece;
        }
        size = end + length;
    }

    @Override
    public ReadFile open(boolean immutable) throws IOException {
        if (discarding) {
            throw new IOException("cannot read " + path + ": a read-only store does not keep the logs that it writes");
        }
        return this;
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
        if (position < 0 || position > size - length) {
            throw new EOFException(path + " ends at offset " + size + ", before " + (position + length));
        }
        int done = 0;
        while (done < length) {
            int start = (int) ((position + done) % CHUNK_BYTES);
            int piece = Math.min(length - done, CHUNK_BYTES - start);
            System.arraycopy(chunks.get((int) ((position + done) / CHUNK_BYTES)), start, bytes, offset + done, piece);
            done += piece;
        }
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void force() {}

    @Override
    public void close() {}
}
