package kvstore.cli.owner;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import kvstore.io.AppendFile;
import kvstore.io.Closing;
import kvstore.io.FileLockedException;
import kvstore.io.Reasons;

/**
 * A file opened with {@code O_NOFOLLOW}, which the {@link java.io.RandomAccessFile} of the usual implementation does
 * not support. The channel is asynchronous because an interrupt would close any other.
 */
final class NoFollowFile implements AppendFile {
    private final Path path;
    private final AsynchronousFileChannel channel;
    private long size;

    /** @param end the offset of the first append */
    NoFollowFile(Path path, long end, OpenOption option) throws IOException {
        this.path = path;
        this.size = end;
        this.channel = AsynchronousFileChannel.open(path, option, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    /** Locks the file, which holds the PID until it is released, as every lock file does. Closes it on failure. */
    Closeable lock() throws IOException {
        try {
            if (channel.tryLock() == null) {
                throw new FileLockedException(path, OptionalLong.empty());
            }
            overwrite(ProcessHandle.current().pid() + "\n");
        } catch (IOException e) {
            Closing.after(e, channel);
            throw e;
        }
        return () -> {
            try (channel) {
                if (channel.isOpen()) {
                    overwrite("\n");
                }
            }
        };
    }

    private void overwrite(String text) throws IOException {
        size = 0;
        append(text.getBytes(StandardCharsets.US_ASCII), 0, text.length());
        channel.truncate(size);
    }

    @Override
    public void append(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            done += await(channel.write(
                    ByteBuffer.wrap(bytes, offset + done, Math.min(LARGE_PIECE_BYTES, length - done)), size + done));
        }
        size += length;
    }

    private int await(Future<Integer> write) throws IOException {
        try {
            return write.get();
        } catch (ExecutionException e) {
            throw new IOException(
                    "cannot write to " + path + ": " + Reasons.of(Objects.requireNonNull(e.getCause())), e);
        } catch (InterruptedException e) {
            try {
                return await(write);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    /** Truncates any preallocated space, and closes the file. */
    @Override
    public void close() throws IOException {
        try (channel) {
            if (channel.isOpen()) {
                channel.truncate(size);
            }
        }
    }
}
