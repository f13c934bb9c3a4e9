package kvstore.io;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import kvstore.io.internal.OperatingSystem;
import kvstore.io.internal.OwnerOnly;

/**
 * A file lock that excludes both other processes and other callers in this process.
 *
 * <p>The operating system's lock is not sufficient: on POSIX systems, a process loses it when it closes <em>any</em>
 * descriptor of the file, for example after reading the file for a backup. There are therefore two more guards:
 *
 * <ul>
 *   <li>Within this process, a registry of locked files ({@link LockEntry}) is checked before the file is opened.
 *   <li>Across processes, the file holds its owner's PID. A process that acquires the operating system's lock releases
 *       it again if the owner still has the file open ({@link LockOwner}).
 * </ul>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LockFile implements Closeable {
    private static final int NUMBER_BYTES = 20;

    /** The contents of the file after its owner has closed it. */
    private static final String NO_OWNER = "\n";

    /**
     * Channels kept open, because closing one, even by garbage collection, would release the lock of another class
     * loader.
     */
    private static final Collection<FileChannel> NEVER_CLOSED = new ConcurrentLinkedQueue<>();

    private final LockEntry entry;
    private final FileChannel channel;
    private final FileLock lock;
    private boolean closed;

    private LockFile(LockEntry entry, FileChannel channel, FileLock lock) {
        this.entry = entry;
        this.channel = channel;
        this.lock = lock;
    }

    /** Acquires the lock. On a read-only file system, only callers in this process need to be excluded. */
    static Closeable acquire(Path file) throws IOException {
        if (isReadOnly(file)) {
            return enter(file, realPath(file))::remove;
        }
        boolean interrupted = Thread.interrupted(); // an interrupt would close the channel
        try {
            LockFile locked = lock(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            locked.write(thisProcess() + "\n");
            if (!locked.lock.isValid()) {
                locked.release();
                throw new InterruptedIOException("interrupted while locking " + file);
            }
            return locked;
        } finally {
            restore(interrupted);
        }
    }

    /** Throws if {@link #acquire} would, without modifying the file, which must exist. */
    static void requireFree(Path file) throws IOException {
        lock(file, StandardOpenOption.READ, StandardOpenOption.WRITE).release();
    }

    /**
     * Throws if the existing file is locked. Needs only read permission. A file that its last owner closed cleanly is
     * not opened, so that the check cannot make a starting owner fail. Otherwise the check takes a shared lock; it is
     * synchronized because the registry admits only one caller per process.
     */
    static synchronized void checkNotLocked(Path file) throws IOException {
        if (Files.size(file) == NO_OWNER.length()) {
            return;
        }
        boolean interrupted = Thread.interrupted(); // an interrupt would close the channel
        try {
            lock(file, StandardOpenOption.READ).release();
        } finally {
            restore(interrupted);
        }
    }

    /** Returns the PID of the lock's owner, without interfering with a process that is about to acquire the lock. */
    static OptionalLong ownerOf(Path file) throws IOException {
        try {
            OptionalLong number = number(Files.readString(file, StandardCharsets.US_ASCII));
            return number.isPresent() && isOwner(number.getAsLong(), file) ? number : OptionalLong.empty();
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        }
    }

    private static boolean isOwner(long pid, Path file) throws IOException {
        if (LockOwner.canBeSeen()) {
            return LockOwner.is(pid, file);
        }
        // Test the lock itself, because the PID may have been reused.
        try {
            if (ProcessHandle.of(pid).isPresent()) {
                requireFree(file);
            }
            return false;
        } catch (FileLockedException e) {
            return true;
        }
    }

    private static LockFile lock(Path file, OpenOption... options) throws IOException {
        Path realPath = realPath(file);
        LockEntry entry = enter(file, realPath);
        try {
            FileChannel channel = FileChannel.open(realPath, Set.of(options), OwnerOnly.file(realPath));
            boolean shared = !List.of(options).contains(StandardOpenOption.WRITE);
            LockFile locked = new LockFile(entry, channel, tryLock(file, realPath, channel, shared));
            if (!shared) { // without a writable descriptor, the entry would appear abandoned
                entry.locked();
            }
            return locked;
        } catch (IOException | RuntimeException | Error e) {
            entry.remove();
            throw e;
        }
    }

    private static LockEntry enter(Path file, Path realPath) throws FileLockedException {
        return LockEntry.enter(realPath)
                .orElseThrow(() -> new FileLockedException(file, OptionalLong.of(thisProcess())));
    }

    private static FileLock tryLock(Path file, Path realPath, FileChannel channel, boolean shared) throws IOException {
        try {
            // On Windows other processes cannot read a locked region, so lock a byte after the PID.
            FileLock lock = OperatingSystem.isWindows()
                    ? channel.tryLock(NUMBER_BYTES, 1, shared)
                    : channel.tryLock(0, Long.MAX_VALUE, shared);
            OptionalLong number = numberIn(channel);
            boolean lives = number.isPresent()
                    && number.getAsLong() != thisProcess()
                    && LockOwner.is(number.getAsLong(), realPath);
            if (lock == null || lives) {
                throw new FileLockedException(file, lives || !LockOwner.canBeSeen() ? number : OptionalLong.empty());
            }
            return lock;
        } catch (OverlappingFileLockException e) {
            NEVER_CLOSED.add(channel);
            throw new FileLockedException(file, OptionalLong.of(thisProcess()));
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
    }

    private static OptionalLong numberIn(FileChannel channel) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(NUMBER_BYTES);
        channel.read(buffer, 0);
        return number(new String(buffer.array(), 0, buffer.position(), StandardCharsets.US_ASCII));
    }

    private static OptionalLong number(String content) {
        String text = content.strip();
        return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    private static boolean isReadOnly(Path file) throws IOException {
        return Files.exists(file)
                && !Files.isWritable(file)
                && Files.getFileStore(file).isReadOnly();
    }

    /** Resolves symbolic links and relative components, even if the file itself does not exist yet. */
    private static Path realPath(Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path parent = absolute.getParent();
        Path name = absolute.getFileName();
        if (parent == null || name == null) {
            throw new IOException("not a file that can be locked: " + file);
        }
        Path direct = parent.toRealPath().resolve(name);
        return Files.exists(direct) ? direct.toRealPath() : direct;
    }

    private static long thisProcess() {
        return ProcessHandle.current().pid();
    }

    /** Best effort: a disk too full for the PID must not prevent the store from opening. */
    private void write(String text) {
        try {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), 0);
        } catch (IOException e) {
            System.getLogger(LockFile.class.getName())
                    .log(System.Logger.Level.DEBUG, "the lock file does not name its owner", e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        boolean interrupted = Thread.interrupted();
        try {
            write(NO_OWNER);
            release();
        } finally {
            restore(interrupted);
        }
    }

    private void release() throws IOException {
        try (channel) {
            if (lock.isValid()) {
                lock.release();
            }
        } finally {
            entry.remove();
        }
    }

    private static void restore(boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
