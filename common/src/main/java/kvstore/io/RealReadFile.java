package kvstore.io;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReadFile} that reopens its channel when an interrupt closes it. The JDK closes a {@link FileChannel} for all
 * threads if one is interrupted during a read. Here every affected read continues on a reopened channel, and the
 * interrupted thread keeps its interrupt status.
 */
final class RealReadFile implements ReadFile {
    /** The JDK reads through a per-thread native buffer; limiting the read size keeps that buffer small. */
    private static final int PIECE_BYTES = 64 << 10;

    private final Path path;
    private final @Nullable Object fileKey;
    private volatile FileChannel channel;
    private volatile boolean closed;

    RealReadFile(Path path) throws IOException {
        this(path, null);
    }

    /** @param fileKey if not {@code null}, opening and reopening fail unless the path still denotes this file */
    RealReadFile(Path path, @Nullable Object fileKey) throws IOException {
        this.path = path;
        this.fileKey = fileKey;
        this.channel = open(path, fileKey);
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
        boolean interrupted = false;
        try {
            int done = 0;
            while (done < length) {
                FileChannel current = channel;
                try {
                    int piece = Math.min(PIECE_BYTES, length - done);
                    int n = readSome(current, ByteBuffer.wrap(bytes, offset + done, piece), position + done);
                    if (n < 0) {
                        throw new EOFException(
                                path + " ends at offset " + (position + done) + ", before " + (position + length));
                    }
                    done += n;
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                    reopen(current);
                } catch (ClosedChannelException e) {
                    reopen(current);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private int readSome(FileChannel from, ByteBuffer target, long position) throws IOException {
        try {
            return from.read(target, position);
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    @Override
    public long size() throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                FileChannel current = channel;
                try {
                    return current.size();
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                    reopen(current);
                } catch (ClosedChannelException e) {
                    reopen(current);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        channel.close();
    }

    @SuppressWarnings("ReferenceEquality") // another reader may have replaced the channel
    private synchronized void reopen(FileChannel broken) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (channel == broken) {
            channel = open(path, fileKey);
        }
    }

    private static FileChannel open(Path path, @Nullable Object fileKey) throws IOException {
        FileChannel opened = FileChannel.open(path, StandardOpenOption.READ);
        try {
            if (fileKey != null
                    && !fileKey.equals(Files.readAttributes(path, BasicFileAttributes.class)
                            .fileKey())) {
                throw new IOException("cannot read " + path + ": the file was replaced");
            }
            return opened;
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, opened);
            throw e;
        }
    }
}
