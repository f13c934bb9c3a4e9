package kvstore.production.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.state.Directories;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.FileLockedException;

/**
 * A backup target in a local directory. In addition to the common layout, the directory contains:
 *
 * <pre>
 * unfinished-…/              the {@link StagingArea} of a backup in progress
 * LOCK                       held briefly while backups are added or pruned
 * </pre>
 *
 * <p>Each backup deletes the leftovers of interrupted backups.
 *
 * <p><b>Threads.</b> Safe for concurrent use by several threads and processes.
 */
public final class BackupDirectory extends BackupTarget {
    private static final String LOCK = "LOCK";
    private static final String UNFINISHED = "unfinished-";

    /** Lock timeout. The holder only renames and deletes files, but many files on a slow disk can take a while. */
    private static final long LOCK_MILLIS = 600_000;

    private static final long PAUSE_MILLIS = 20;

    private final Path path;
    private final Disk disk;

    /** Creates a target. The directory need not exist until the first backup. */
    public BackupDirectory(Path path, Disk disk) {
        this.path = path;
        this.disk = disk;
    }

    @Override
    Path path() {
        return path;
    }

    @Override
    Disk disk() {
        return disk;
    }

    @Override
    String describe(String name) {
        return path.resolve(name).toString();
    }

    @Override
    boolean isRemote() {
        return false;
    }

    @Override
    List<String> list() throws IOException {
        return disk.isDirectory(path) ? disk.list(path) : List.of();
    }

    @Override
    boolean isLock(String name) {
        return name.equals(LOCK);
    }

    @Override
    @SuppressWarnings("try") // the lock is held, never referenced
    StagingArea begin() throws IOException {
        disk.createDirectories(path.resolve(FILES));
        try (Closeable ignored = lock()) {
            removeInterrupted();
            Path directory = path.resolve(UNFINISHED + UUID.randomUUID());
            disk.createDirectories(directory);
            Closeable inUse = disk.lock(directory.resolve(LOCK));
            return new StagingArea(this, directory, () -> removeStaging(directory, inUse));
        }
    }

    /**
     * Releases the lock of a staging directory before deleting it, because Windows keeps an open file in its directory.
     * The target's lock prevents another backup from deleting the same directory concurrently.
     */
    @SuppressWarnings("try") // the lock is held, never referenced
    private void removeStaging(Path directory, Closeable inUse) throws IOException {
        inUse.close();
        try (Closeable ignored = lock()) {
            Directories.remove(disk, directory);
        }
    }

    /** Deletes abandoned staging directories. A running backup holds the lock in its staging directory. */
    private void removeInterrupted() throws IOException {
        for (String name : disk.list(path)) {
            Path directory = path.resolve(name);
            if (name.startsWith(UNFINISHED) && !isLocked(directory.resolve(LOCK))) {
                Directories.remove(disk, directory);
            }
        }
    }

    private boolean isLocked(Path lock) throws IOException {
        try {
            disk.lock(lock).close();
            return false;
        } catch (FileLockedException e) {
            return true;
        }
    }

    @Override
    Path take(Path arrived, String sha256) throws IOException {
        Path named = arrived.resolveSibling(sha256);
        disk.rename(arrived, named);
        return named;
    }

    @Override
    @SuppressWarnings("try") // the lock is held, never referenced
    Optional<String> add(Backup backup, StagingArea arrived) throws IOException {
        try (Closeable ignored = lock()) {
            if (arrived.areOvertaken(backup)) {
                return Optional.empty();
            }
            Set<String> needed = backup.distinctFiles().keySet();
            for (String sha256 : needed) {
                if (!disk.exists(arrived.find(sha256))) {
                    return Optional.empty();
                }
            }
            arrived.move(needed, path.resolve(FILES));
            String name = nameFor(backup);
            Path temporary = arrived.path().resolve(name);
            try (AppendFile file = disk.create(temporary)) {
                byte[] text = backup.encode();
                file.append(text, 0, text.length);
                file.force();
            }
            disk.rename(temporary, path.resolve(name));
            disk.forceDirectory(path);
            disk.forceDirectory(arrived.path());
            return Optional.of(name);
        }
    }

    @Override
    @SuppressWarnings("try") // the lock is held, never referenced
    public int keep(int count, UUID cluster) throws IOException {
        try (Closeable ignored = lock()) {
            Catalog.Obsolete obsolete = Catalog.of(this).obsolete(count, cluster, disk.list(path.resolve(FILES)));
            for (String name : obsolete.manifests()) {
                disk.delete(path.resolve(name));
            }
            disk.forceDirectory(path); // otherwise a power cut could bring back a manifest without its files
            for (String file : obsolete.files()) {
                disk.delete(file(file));
            }
            return obsolete.manifests().size();
        }
    }

    private Closeable lock() throws IOException {
        long started = System.nanoTime();
        while (true) {
            try {
                return disk.lock(path.resolve(LOCK));
            } catch (FileLockedException e) {
                if (System.nanoTime() - started > LOCK_MILLIS * 1_000_000) {
                    throw new IOException("another backup in " + path + " is still running; " + e.getMessage(), e);
                }
                RetryDelay.millis(PAUSE_MILLIS, "the backups were locked");
            }
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
