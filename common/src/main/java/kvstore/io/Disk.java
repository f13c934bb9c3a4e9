package kvstore.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The file system abstraction through which a store performs all of its I/O.
 *
 * <p><b>Durability.</b> File contents are durable after {@link AppendFile#force}. Creating, deleting or renaming a file
 * is durable after {@link #forceDirectory} on its directory. Changes that were not fsynced may survive a power failure
 * in any subset and any order; all of them survive {@code kill -9}.
 *
 * <p><b>Errors.</b> Any method may throw an {@link IOException} that names the file. A failed fsync must not be
 * retried, because the operating system may have dropped the data that it could not write.
 */
public interface Disk {
    /** Durably creates a directory and any missing parents. It is not an error if the directory exists. */
    void createDirectories(Path directory) throws IOException;

    /** Returns the names in a directory, sorted. */
    List<String> list(Path directory) throws IOException;

    /** Returns whether a file of any type exists at the path. */
    boolean exists(Path path) throws IOException;

    boolean isDirectory(Path path) throws IOException;

    /** Returns the size of a file in bytes. */
    long size(Path file) throws IOException;

    /** Returns the identity of the file or directory currently at the path, or empty if there is none. */
    default Optional<FileIdentity> identity(Path path) throws IOException {
        return exists(path) ? Optional.of(new FileIdentity(path, "")) : Optional.empty();
    }

    /**
     * Returns how long an {@link #identity} may be cached on the write path, where the lookup is slow compared with a
     * fast write. A simulated disk does not allow caching, so that runs are deterministic.
     */
    default long identityNanos() {
        return 0;
    }

    /**
     * Returns whether a directory is on a remote file system. There, the {@link #identity} of a file that is not open
     * can change spontaneously, because the server replaces timestamps and reassigns file numbers.
     */
    default boolean isRemote(Path directory) throws IOException {
        return false;
    }

    /** Returns the size of the directory's file system and the space available to this process, or empty if unknown. */
    default Optional<DiskSpace> space(Path directory) throws IOException {
        return Optional.empty();
    }

    /**
     * Creates an empty file and opens it for appending. Fails if the file exists. Only the owner may access the file,
     * if the file system supports permissions.
     */
    AppendFile create(Path file) throws IOException;

    /** Like {@link #create}, but with the process's default permissions, for a file that is no secret. */
    default AppendFile createPublic(Path file) throws IOException {
        return create(file);
    }

    /**
     * Opens an existing file for many small appends. Until it is closed, the file may be preallocated with zeros beyond
     * the appended data, so that appends and fsyncs need not extend it each time.
     *
     * @param end the offset of the first append; any bytes from there on must be zeros
     */
    AppendFile openLog(Path file, long end) throws IOException;

    /** Opens an existing file for reading. */
    ReadFile openRead(Path file) throws IOException;

    /**
     * Opens an existing, immutable file for frequent reads. The implementation may map it into memory. If the file is
     * modified anyway, reads return wrong bytes or fail, as with {@link #openRead}. A caller that finds invalid data
     * should call {@link ReadFile#checkReadable}.
     */
    default ReadFile openImmutable(Path file) throws IOException {
        return openRead(file);
    }

    /** Renames a file, atomically replacing any file with the target name. */
    void rename(Path from, Path to) throws IOException;

    /** Creates a hard link, or an fsynced copy if the file system cannot link the two paths. */
    void link(Path existing, Path link) throws IOException;

    /**
     * Creates a symbolic link to a file, which may be on another file system. Deleting the link does not affect the
     * file. Falls back to {@link #link} if symbolic links are not supported.
     */
    default void pointTo(Path existing, Path pointer) throws IOException {
        link(existing, pointer);
    }

    /**
     * Copies a file and fsyncs the copy. The source must not change during the call; later changes to either file do
     * not affect the other. Fails if the target exists.
     */
    default void copy(Path existing, Path copy) throws IOException {
        byte[] buffer = new byte[64 << 10];
        try (ReadFile source = openRead(existing);
                AppendFile target = create(copy)) {
            long size = source.size();
            for (long at = 0; at < size; at += buffer.length) {
                int length = (int) Math.min(buffer.length, size - at);
                source.read(at, buffer, 0, length);
                target.append(buffer, 0, length);
            }
            target.force();
        }
    }

    /** Deletes a file. Fails if it does not exist. */
    void delete(Path file) throws IOException;

    /** Deletes an empty directory. Used by code that manages whole stores, never by a store itself. */
    default void deleteDirectory(Path directory) throws IOException {
        throw new FileSystemException(directory.toString(), null, "this disk cannot remove directories");
    }

    /** Fsyncs a directory, which makes its entries durable. */
    void forceDirectory(Path directory) throws IOException;

    /**
     * Locks a file, creating it if necessary, until the returned object is closed or the process exits. The lock
     * excludes other processes and other callers in this process, whichever path they use for the file.
     *
     * @throws FileLockedException if the file is already locked
     */
    Closeable lock(Path file) throws IOException;

    /**
     * Checks that a file is missing or not locked. The default implementation locks an existing file briefly; a disk
     * whose {@link #lock} modifies the file or needs write permission must override it.
     *
     * @throws FileLockedException if the file is locked
     */
    default void checkNotLocked(Path file) throws IOException {
        if (exists(file)) {
            lock(file).close();
        }
    }

    /**
     * Returns the ID of the process that has locked a file, or empty if there is none or it is unknown. May lock the
     * file briefly.
     */
    default OptionalLong lockedBy(Path file) throws IOException {
        try {
            lock(file).close();
            return OptionalLong.empty();
        } catch (FileLockedException e) {
            return e.holderPid();
        }
    }
}
