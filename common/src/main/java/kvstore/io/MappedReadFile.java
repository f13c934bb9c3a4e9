package kvstore.io;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import kvstore.io.internal.OperatingSystem;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, memory-mapped file. A read is a memory copy without a system call. Interrupts do not affect it, and it
 * remains readable after the file is renamed or deleted.
 *
 * <p>A random 4 KiB read takes 0.27 µs instead of 0.75 µs. That holds only for data in the page cache, so while {@link
 * Residency} reports misses, reads use system calls and the file holds a descriptor.
 *
 * <p><b>Errors.</b> If a mapped page cannot be read, the read is retried with a system call, which either succeeds
 * because the disk has recovered or throws the operating system's error. One failure produces no error: if another
 * program truncates the file in the middle of a page, the rest of that page reads as zeros. The caller then sees a
 * checksum mismatch, and {@link #checkReadable} reports the cause.
 *
 * <p><b>Lifecycle.</b> {@link #close} unmaps the file, which frees its disk space if it was deleted. Accessing unmapped
 * memory throws an unchecked exception, so closing waits for the reads in progress (see {@link ReadCount}).
 */
final class MappedReadFile implements ReadFile {
    /** A buffer is indexed by {@code int}, so a large file is mapped in segments of 1 GiB. */
    static final int SEGMENT_BITS = 30;

    /** Windows reports no page as resident, and the other systems are not known to read around a page fault. */
    private static final boolean SAMPLES = OperatingSystem.isLinux();

    private final Path path;

    /**
     * Identifies the file regardless of its name while it is mapped; {@code null} if the file system has no such key.
     */
    private final @Nullable Object fileKey;

    private final long size;
    private final int segmentBits;
    private final Mapping[] segments;
    private final ReadCount reads = new ReadCount();
    private final Residency residency;

    /** The file for positional reads, opened on first use. Written under this object's lock. */
    private volatile @Nullable ReadFile positional;

    /** Whether the path no longer denotes the mapped file, so that opening it for positional reads is futile. */
    private volatile boolean unlinked;

    private MappedReadFile(
            Path path, @Nullable Object fileKey, long size, int segmentBits, Mapping[] segments, Residency residency) {
        this.residency = residency;
        this.path = path;
        this.fileKey = fileKey;
        this.size = size;
        this.segmentBits = segmentBits;
        this.segments = segments;
    }

    /**
     * Maps an existing file.
     *
     * @param segmentBits the base-2 logarithm of the segment size
     * @throws UnsupportedOperationException if the file system does not support mapping
     */
    static MappedReadFile open(Path path, int segmentBits, Residency residency) throws IOException {
        boolean interrupted = Thread.interrupted(); // an interrupt would close the channel
        try {
            while (true) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                    return map(path, channel, segmentBits, residency);
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static MappedReadFile map(Path path, FileChannel channel, int segmentBits, Residency residency)
            throws IOException {
        Object fileKey = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        long size = channel.size();
        long segmentBytes = 1L << segmentBits;
        Mapping[] segments = new Mapping[Math.toIntExact((size + segmentBytes - 1) >>> segmentBits)];
        int mapped = 0;
        try {
            for (; mapped < segments.length; mapped++) {
                long start = mapped * segmentBytes;
                segments[mapped] =
                        Mapping.of(channel, FileChannel.MapMode.READ_ONLY, start, Math.min(segmentBytes, size - start));
            }
        } finally {
            for (int i = 0; mapped < segments.length && i < mapped; i++) {
                segments[i].unmap();
            }
        }
        return new MappedReadFile(path, fileKey, size, segmentBits, segments, residency);
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (position < 0 || position > size - length) {
            throw new EOFException(path + " ends at offset " + size + ", before " + (position + length));
        }
        if (SAMPLES && length > 0 && residency.wantsSample()) {
            residency.record(isResident(position));
        }
        if (!residency.isHigh() && tryPositional(position, bytes, offset, length)) {
            return;
        }
        int ticket = reads.begin();
        boolean complete;
        try {
            complete = copy(position, bytes, offset, length);
        } finally {
            reads.end(ticket);
        }
        if (!complete) {
            readBySystemCall(position, bytes, offset, length);
        }
    }

    @Override
    public void checkReadable() throws IOException {
        long now = sizeOnDisk();
        if (now >= 0 && now < size) {
            throw new EOFException(
                    path + " ends at offset " + now + ", before " + size + ": it was truncated while it was open");
        }
    }

    @Override
    public boolean isCold() {
        return !residency.isHigh();
    }

    @Override
    public long size() throws IOException {
        if (reads.closed()) {
            throw new ClosedChannelException();
        }
        return size;
    }

    @Override
    public void close() throws IOException {
        if (reads.close()) {
            for (Mapping segment : segments) {
                segment.unmap();
            }
            closePositional();
        }
    }

    private boolean isResident(long position) throws ClosedChannelException {
        int ticket = reads.begin();
        try {
            return segments[(int) (position >>> segmentBits)].isResident((int) (position & ((1L << segmentBits) - 1)));
        } finally {
            reads.end(ticket);
        }
    }

    /** Returns {@code false} if the read must use the mapping, which also reports any error that persists. */
    private boolean tryPositional(long position, byte[] bytes, int offset, int length) {
        try {
            ReadFile file = positional;
            if (file == null && !unlinked && ReadDescriptors.areAvailable()) {
                file = openPositional();
            }
            if (file != null) {
                file.read(position, bytes, offset, length);
            }
            return file != null;
        } catch (IOException e) {
            return false; // for example, the file was renamed, which does not affect the mapping
        }
    }

    private synchronized @Nullable ReadFile openPositional() throws IOException {
        if (positional == null && !reads.closed() && fileKey != null && ReadDescriptors.tryAcquire()) {
            try {
                positional = new RealReadFile(path, fileKey);
            } finally {
                if (positional == null) {
                    ReadDescriptors.release();
                    unlinked = sizeOnDisk() < 0;
                }
            }
        }
        return positional;
    }

    private synchronized void closePositional() throws IOException {
        if (positional != null) {
            ReadDescriptors.release();
            positional.close();
        }
    }

    /** Copies from the mapping. Returns {@code false} if a page could not be read. */
    private boolean copy(long position, byte[] bytes, int offset, int length) {
        int done = 0;
        while (done < length) {
            MappedMemory segment = segments[(int) ((position + done) >>> segmentBits)].memory();
            int index = (int) ((position + done) & ((1L << segmentBits) - 1));
            int piece = Math.min(length - done, segment.size() - index);
            if (!segment.read(index, bytes, offset + done, piece)) {
                return false;
            }
            done += piece;
        }
        return true;
    }

    private void readBySystemCall(long position, byte[] bytes, int offset, int length) throws IOException {
        checkReadable();
        if (sizeOnDisk() < 0) {
            throw new IOException("cannot read " + path + ": the disk failed, and the file was removed or replaced");
        }
        try (ReadFile again = new RealReadFile(path)) {
            again.read(position, bytes, offset, length);
        }
    }

    /** Returns the file's current size, or -1 if it was deleted or replaced. */
    private long sizeOnDisk() throws IOException {
        try {
            BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
            return Objects.equals(now.fileKey(), fileKey) ? now.size() : -1;
        } catch (NoSuchFileException e) {
            return -1;
        }
    }
}
