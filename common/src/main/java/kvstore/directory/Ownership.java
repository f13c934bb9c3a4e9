package kvstore.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import kvstore.io.Disk;
import kvstore.io.FileIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether an open store's directory has been removed, replaced or overwritten. A store renames and deletes
 * files by name, so if another store was created at the same path, or a backup was restored there, it would modify that
 * store's files.
 *
 * <p>There are two checks. While the store is open, {@code STORE} is replaced only through this object, so any other
 * change to it means that files were copied over the store's. The directory itself changes whenever any of its entries
 * does, including through this store; in that case {@code LOCK} and the open logs must still be the same files.
 *
 * <p>Loss of ownership is permanent, even if the original directory is put back.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Ownership {
    private final Path directory;
    private final Disk disk;

    /** The identities of {@code LOCK} and the open logs. */
    private final Map<Path, FileIdentity> own = new HashMap<>();

    private final long lookNanos;
    private volatile long lookedAt;
    private volatile @Nullable Look last;
    private volatile @Nullable Path lost;

    /** The identities of {@code STORE} and the directory at one point in time. */
    private record Look(Optional<FileIdentity> store, Optional<FileIdentity> directory) {
        boolean isSameAs(Look other) {
            return store.equals(other.store) && directory.equals(other.directory);
        }
    }

    /** @param disk the underlying disk, without ownership checks */
    Ownership(Path directory, Disk disk) {
        this.directory = directory;
        this.disk = disk;
        this.lookNanos = disk.identityNanos();
    }

    /** Records the initial identities and enables the checks. Called once the directory is a store. */
    void begin() throws IOException {
        add(directory.resolve(FileNames.LOCK));
        last = look();
    }

    /** Throws if ownership has been lost. Call it before creating, renaming or deleting a file in the directory. */
    void check() throws IOException {
        if (!holds()) {
            throw new IOException(
                    lost + " was removed, replaced or overwritten while the store was open, so nothing more is"
                            + " written to " + directory + "; open the store again");
        }
    }

    /** Like {@link #check}, but accepts the result of a recent check. For frequent log appends. */
    void checkNowAndThen() throws IOException {
        if (lost != null || System.nanoTime() - lookedAt >= lookNanos) {
            check();
        }
    }

    /** Returns whether the store still owns the directory. Throws if that cannot be determined. */
    boolean holds() throws IOException {
        Look before = last;
        if (before != null && lost == null) {
            lookedAt = System.nanoTime();
            Look now = look();
            if (!now.isSameAs(before)) {
                lookCloser(before, now);
            }
        }
        return lost == null;
    }

    private Look look() throws IOException {
        return new Look(disk.identity(directory.resolve(FileNames.STORE)), disk.identity(directory));
    }

    private synchronized void lookCloser(Look before, Look seen) throws IOException {
        Look known = Objects.requireNonNull(last); // differs from 'before' if this process just replaced STORE
        Look now = known.equals(before) ? seen : look();
        boolean sameStore = now.store().equals(known.store()) || (now.store().isPresent() && disk.isRemote(directory));
        if (!sameStore) {
            lost = directory.resolve(FileNames.STORE);
            return;
        }
        for (Map.Entry<Path, FileIdentity> file : own.entrySet()) {
            Optional<FileIdentity> found = disk.identity(file.getKey());
            if (found.isEmpty() || !found.get().isSameFileAs(file.getValue())) {
                lost = file.getKey();
                return;
            }
        }
        last = now;
    }

    /** Starts tracking the identity of a file, including across renames through this object. */
    void add(Path file) throws IOException {
        Optional<FileIdentity> identity = disk.identity(file);
        if (identity.isPresent()) {
            remember(file, identity.get());
        }
    }

    /**
     * Renames a file. If the rename fails, the file's name is unknown and it is no longer tracked. The lock is not held
     * during the rename, so that a slow disk does not block other threads.
     */
    void rename(Path from, Path to) throws IOException {
        if (last != null && to.equals(directory.resolve(FileNames.STORE))) {
            replaceStore(from, to);
            return;
        }
        FileIdentity renamed = forget(from);
        forget(to);
        disk.rename(from, to);
        if (renamed != null) {
            remember(to, renamed);
        }
    }

    /** Replaces {@code STORE} and records its new identity. Concurrent checks wait until both are done. */
    private synchronized void replaceStore(Path from, Path to) throws IOException {
        try {
            disk.rename(from, to);
        } finally {
            last = look(); // a rename that reports an error may have taken effect
        }
    }

    /** Stops tracking a file and deletes it. */
    void delete(Path file) throws IOException {
        forget(file);
        disk.delete(file);
    }

    private synchronized void remember(Path file, FileIdentity identity) {
        own.put(file, identity);
    }

    private synchronized @Nullable FileIdentity forget(Path file) {
        return own.remove(file);
    }
}
