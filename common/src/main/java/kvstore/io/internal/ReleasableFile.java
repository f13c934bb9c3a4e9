package kvstore.io.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import kvstore.io.AppendFile;
import org.jspecify.annotations.Nullable;

/**
 * An {@link AppendFile} that {@link WindowsFiles} can close, transparently to its owner, in order to rename or delete
 * it. A renamed file can still be fsynced through its new name.
 *
 * <p><b>Threads.</b> As for any {@link AppendFile}. Appends and fsyncs take the read lock; closing takes the write
 * lock.
 */
final class ReleasableFile implements AppendFile {
    private final AppendFile file;
    private final WindowsFiles.Calls calls;
    private final Consumer<ReleasableFile> forget;
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    /** The current name, or {@code null} if the file is gone. */
    private volatile @Nullable Path name;

    // Both fields are written under the write lock.
    private boolean released;
    private boolean lost;

    /** A file system operation that changes a directory entry. */
    @FunctionalInterface
    interface Change {
        void make() throws IOException;
    }

    ReleasableFile(Path name, AppendFile file, WindowsFiles.Calls calls, Consumer<ReleasableFile> forget) {
        this.name = name;
        this.file = file;
        this.calls = calls;
        this.forget = forget;
    }

    /**
     * Closes the given handles and renames their file. If that fails, the name is unknown and the handles can no longer
     * fsync.
     */
    static void move(List<ReleasableFile> files, Path to, Change rename) throws IOException {
        if (files.isEmpty()) {
            rename.make();
            return;
        }
        ReleasableFile first = files.get(0);
        first.lock.writeLock().lock();
        try {
            first.lost = true;
            first.release();
            move(files.subList(1, files.size()), to, rename);
            first.name = to;
            first.lost = false;
        } finally {
            first.lock.writeLock().unlock();
        }
    }

    boolean hasName(Path path) {
        return path.equals(name);
    }

    /**
     * Fsyncs and releases a file whose contents are needed until its replacement is durable. Its owner may have just
     * closed it.
     */
    void forceAndRelease() throws IOException {
        lock.writeLock().lock();
        try {
            if (!lost) {
                lost = true; // a failed fsync must not be retried
                forceAsItIs();
                lost = false;
            }
            release();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Closes a file that is about to be renamed, replaced or deleted. */
    void release() throws IOException {
        lock.writeLock().lock();
        try {
            released = true;
            name = null;
            file.close();
        } finally {
            lock.writeLock().unlock();
        }
    }

    @Override
    public void append(byte[] bytes, int offset, int length) throws IOException {
        lock.readLock().lock();
        try {
            if (released) {
                throw new IOException("cannot write to a file that was closed, renamed or deleted");
            }
            file.append(bytes, offset, length);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public long size() {
        return file.size();
    }

    @Override
    public void force() throws IOException {
        lock.readLock().lock();
        try {
            if (lost) {
                throw new IOException("cannot fsync a file that was closed, or could not be renamed");
            }
            forceAsItIs();
        } finally {
            lock.readLock().unlock();
        }
    }

    private void forceAsItIs() throws IOException {
        Path now = name;
        if (!released) {
            file.force();
        } else if (now != null) {
            calls.force(now);
        }
    }

    @Override
    public void close() throws IOException {
        lock.writeLock().lock();
        try {
            forget.accept(this);
            lost = true;
            release();
        } finally {
            lock.writeLock().unlock();
        }
    }
}
