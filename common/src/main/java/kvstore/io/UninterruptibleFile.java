package kvstore.io;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kvstore.io.internal.OperatingSystem;
import org.jspecify.annotations.Nullable;

/**
 * An existing file, open for writing, that is unaffected by interrupts. The JDK closes a {@link FileChannel} for all
 * threads if one is interrupted while using it. This class avoids that by writing with {@link RandomAccessFile} and
 * fsyncing with {@link AsynchronousFileChannel}.
 *
 * <p>{@link java.io.FileDescriptor#sync} is unsuitable. On Linux it calls {@code fsync}, which also writes the file's
 * timestamps, so each commit takes two disk writes instead of one. On macOS it does not flush the drive's cache.
 *
 * <p><b>Threads.</b> One thread at a time may write. Another thread may call {@link #force} concurrently.
 */
final class UninterruptibleFile implements Closeable {
    private final Path path;
    private final RandomAccessFile file;
    private final AsynchronousFileChannel flusher;
    private final int pieceBytes;
    private long filePosition;

    /**
     * A second handle for {@link #channel} on Windows. Used by one thread at a time, and never concurrently with {@link
     * #close}.
     */
    private @Nullable FileChannel separate;

    /**
     * Opens a file.
     *
     * @param pieceBytes the maximum size of a write; the JDK copies each write to native memory
     */
    UninterruptibleFile(Path path, int pieceBytes) throws IOException {
        this.file = new RandomAccessFile(path.toString(), "rw");
        try {
            this.flusher = AsynchronousFileChannel.open(path, StandardOpenOption.WRITE);
        } catch (IOException | RuntimeException | Error e) {
            file.close();
            throw e;
        }
        this.path = path;
        this.pieceBytes = pieceBytes;
    }

    /** Writes all of the bytes. After an error, they may be partially written. */
    void write(long position, byte[] bytes, int offset, int length) throws IOException {
        if (position != filePosition) {
            file.seek(position);
        }
        filePosition = -1; // unknown until the write completes
        // RandomAccessFile.write retries short writes until it completes or fails.
        for (int done = 0; done < length; done += pieceBytes) {
            file.write(bytes, offset + done, Math.min(pieceBytes, length - done));
        }
        filePosition = position + length;
    }

    /** Flushes the file's bytes and its length to the disk: {@code fdatasync}, or {@code F_FULLFSYNC} on macOS. */
    void force() throws IOException {
        flusher.force(false);
    }

    long length() throws IOException {
        return file.length();
    }

    void setLength(long length) throws IOException {
        file.setLength(length);
    }

    /**
     * Returns a channel for the file. Use it only on a thread that is never interrupted, because an interrupt would
     * close the file.
     */
    FileChannel channel() throws IOException {
        if (!OperatingSystem.isWindows()) {
            return file.getChannel();
        }
        // On Windows a positional write moves the handle's file pointer, which would misplace a concurrent append.
        if (separate == null) {
            separate = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        }
        return separate;
    }

    @Override
    public void close() throws IOException {
        FileChannel second = separate;
        try (file;
                second) {
            flusher.close();
        }
    }
}
