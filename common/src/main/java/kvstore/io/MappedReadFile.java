package kvstore.io;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.io.internal.OperatingSystem;
import kvstore.io.internal.Uninterruptible;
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
 * <p><b>Lifecycle.</b> {@link #close} unmaps the file, which frees its disk space if it was deleted. The arena makes
 * that safe during a read, which then completes or throws {@link ClosedChannelException}.
 */
final class MappedReadFile implements ReadFile {

    /** Windows reports no page as resident, and the other systems are not known to read around a page fault. */
    private static final boolean SAMPLES = OperatingSystem.isLinux();

    /** Longer reads belong to scans and compactions, which gain from the kernel's readahead. */
    private static final int MAX_RANDOM_READ_BYTES = 16 << 10;

    private final Path path;

    /**
     * Identifies the file regardless of its name while it is mapped; {@code null} if the file system has no such key.
     */
    private final @Nullable Object fileKey;

    private final long size;
    private final Mapping mapping;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Residency residency;

    /** The file for positional reads, opened on first use. Written under this object's lock. */
    private volatile @Nullable ReadFile positional;

    /** Whether the path no longer denotes the mapped file, so that opening it for positional reads is futile. */
    private volatile boolean unlinked;

    private MappedReadFile(Path path, @Nullable Object fileKey, long size, Mapping mapping, Residency residency) {
        this.residency = residency;
        this.path = path;
        this.fileKey = fileKey;
        this.size = size;
        this.mapping = mapping;
    }

    /**
     * Maps an existing file.
     *
     * @throws UnsupportedOperationException if the file system does not support mapping
     */
    static MappedReadFile open(Path path, Residency residency) throws IOException {
        return Uninterruptible.io(() -> {
            try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                Object fileKey =
                        Files.readAttributes(path, BasicFileAttributes.class).fileKey();
                long size = channel.size();
                return new MappedReadFile(
                        path, fileKey, size, Mapping.of(channel, FileChannel.MapMode.READ_ONLY, 0, size), residency);
            }
        });
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (position < 0 || position > size - length) {
            throw new EOFException(path + " ends at offset " + size + ", before " + (position + length));
        }
        try {
            if (SAMPLES && length > 0 && residency.wantsSample()) {
                residency.record(mapping.isResident(position));
            }
            if ((!residency.isHigh() && tryPositional(position, bytes, offset, length))
                    || mapping.memory().read(position, bytes, offset, length)) {
                return;
            }
        } catch (IllegalStateException unmapped) {
            throw (IOException) new ClosedChannelException().initCause(unmapped);
        }
        readBySystemCall(position, bytes, offset, length);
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
        if (closed.get()) {
            throw new ClosedChannelException();
        }
        return size;
    }

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            mapping.unmap();
            closePositional();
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
                if (length <= MAX_RANDOM_READ_BYTES) {
                    mapping.willNeed(position, length);
                }
                file.read(position, bytes, offset, length);
            }
            return file != null;
        } catch (IOException e) {
            return false; // for example, the file was renamed, which does not affect the mapping
        }
    }

    private synchronized @Nullable ReadFile openPositional() throws IOException {
        if (positional == null && !closed.get() && fileKey != null && ReadDescriptors.tryAcquire()) {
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
