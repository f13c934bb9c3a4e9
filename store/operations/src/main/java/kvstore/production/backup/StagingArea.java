package kvstore.production.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kvstore.CorruptionException;
import kvstore.io.Disk;
import kvstore.table.BlockTableVerifier;

/**
 * The staging area for the files that one backup adds to its target. Files are received into a directory of their own;
 * a {@link BackupDirectory} keeps them there until the backup commits.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class StagingArea implements Closeable {
    private final BackupTarget backups;
    private final Path path;
    private final Closeable removal;

    /** The received files, keyed by SHA-256. */
    private final Map<String, Arrived> arrived = new HashMap<>();

    /** The cluster's newest backup at the last call of {@link #areOvertaken}. */
    private Optional<Backup> newest = Optional.empty();

    private record Arrived(Path path, long size) {}

    /** @param removal deletes the directory when this object is closed */
    StagingArea(BackupTarget backups, Path path, Closeable removal) {
        this.backups = backups;
        this.path = path;
        this.removal = removal;
    }

    Path path() {
        return path;
    }

    Disk disk() {
        return backups.disk();
    }

    /** Returns the path of a file: its received copy if there is one, otherwise its path in the target. */
    Path find(String sha256) {
        Arrived file = arrived.get(sha256);
        return file == null ? backups.file(sha256) : file.path();
    }

    /** Creates a file whose content is received in chunks. */
    IncomingFile begin(String name) throws IOException {
        return new IncomingFile(name, path.resolve("arriving"), disk());
    }

    /**
     * Adds a fully received file, unless the target already has an intact copy.
     *
     * @throws CorruptionException if the file is a corrupt table
     */
    Backup.StoredFile add(IncomingFile file) throws IOException {
        Backup.StoredFile stored = file.finish();
        if (isStored(stored)) {
            disk().delete(file.path());
        } else {
            if (stored.isTable()) {
                // The transfer checksum does not detect corruption on the source node's disk.
                var _ = BlockTableVerifier.verify(disk(), file.path());
            }
            arrived.put(stored.sha256(), new Arrived(backups.take(file.path(), stored.sha256()), stored.size()));
        }
        return stored;
    }

    /**
     * Returns whether the backup location has an intact copy of the file. A truncated or corrupt copy does not count,
     * and the received file replaces it.
     */
    private boolean isStored(Backup.StoredFile file) throws IOException {
        try {
            return backups.hasIntact(file);
        } catch (NoSuchFileException prunedMeanwhile) {
            return false;
        }
    }

    /** Returns whether a concurrent backup with newer data has committed since the last call. */
    boolean areOvertaken(Backup backup) throws IOException {
        Optional<Backup> before = newest;
        newest = backups.newestOf(backup.cluster(), (name, cause) -> {}); // BackupRun already logged these errors
        return !newest.equals(before)
                && newest.filter(other -> other.isAheadOf(backup)).isPresent();
    }

    /** Returns the size of a backup's received files, without those that only a failed attempt needed. */
    long bytesOf(Backup backup) {
        return backup.distinctFiles().values().stream()
                .filter(file -> arrived.containsKey(file.sha256()))
                .mapToLong(Backup.StoredFile::size)
                .sum();
    }

    /** Durably moves the needed files into the target's shared file directory. */
    void move(Set<String> needed, Path files) throws IOException {
        for (String sha256 : needed) {
            if (arrived.containsKey(sha256)) {
                disk().rename(path.resolve(sha256), files.resolve(sha256));
            }
        }
        disk().forceDirectory(files);
        disk().forceDirectory(path); // otherwise a power loss could undo a move
    }

    /** Deletes the staging directory and the files still in it. */
    @Override
    public void close() throws IOException {
        removal.close();
    }
}
