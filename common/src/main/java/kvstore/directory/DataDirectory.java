package kvstore.directory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.StoreLockedException;
import kvstore.WrongEngineException;
import kvstore.io.AppendFile;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.FileLockedException;

/**
 * The directory of an open store, locked and verified to belong to its engine.
 *
 * <p><b>Lifecycle.</b> {@link #open} acquires the lock before it reads any store file; {@link #close} releases it. Engines
 * use {@link GuardedDirectory#open}, which also detects that the directory is replaced while it is open.
 */
public final class DataDirectory implements Closeable {
    static {
        Closing.load(); // every engine opens its directory first
    }

    private final Path path;
    private final Disk disk;
    private final Closeable lock;
    private final Step ownershipCheck;

    /** The format version in {@code STORE}. Set when the directory is opened. */
    private volatile int format = StoreFile.FIRST_FORMAT;

    private DataDirectory(Path path, Disk disk, Closeable lock, Step ownershipCheck) {
        this.path = path;
        this.disk = disk;
        this.lock = lock;
        this.ownershipCheck = ownershipCheck;
    }

    /** Writes the contents of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(AppendFile file) throws IOException;
    }

    /** An action that runs while the directory is locked. */
    @FunctionalInterface
    public interface Step {
        void run(DataDirectory directory) throws IOException;
    }

    /**
     * Locks a directory for an engine, creating it if necessary, and deletes leftover temporary files.
     *
     * @param begin durably creates the engine's initial files if the directory is not a store yet; it may find files
     *     from an attempt before a crash. The directory is claimed only afterwards, so a store always has these files
     * @throws StoreLockedException if it is open elsewhere
     * @throws WrongEngineException if another engine wrote it
     */
    public static DataDirectory open(Path path, String engine, Disk disk, Step begin) throws IOException {
        disk.createDirectories(path);
        boolean leftOpen = isLeftOpen(path.resolve(FileNames.LOCK), disk);
        return locked(path, disk, directory -> {
            Optional<StoreFile> owner = storeFile(path, disk);
            if (owner.isPresent()) {
                directory.checkOwner(owner.get(), engine);
            }
            directory.removeLeftOvers();
            if (owner.isEmpty()) {
                begin.run(directory);
                claim(path, engine, disk);
            } else if (leftOpen) {
                // The previous owner was killed, or it runs where this process cannot see it and has lost its lock. In
                // the latter case it will notice that STORE was replaced, and stop.
                claim(path, engine, disk);
            } else {
                // A killed process may have created files, even STORE, without fsyncing the directory.
                disk.forceDirectory(path);
            }
        });
    }

    /** Returns the name of the engine that owns a directory, or empty if there is none yet. Takes no lock. */
    public static Optional<String> engineOf(Path path, Disk disk) throws IOException {
        return storeFile(path, disk).map(StoreFile::engine);
    }

    static Optional<StoreFile> storeFile(Path path, Disk disk) throws IOException {
        Path file = path.resolve(FileNames.STORE);
        return disk.exists(file) ? Optional.of(StoreFile.read(disk, file)) : Optional.empty();
    }

    /**
     * Marks a new directory, or one of another engine, as belonging to the engine. Call it last, after the engine's
     * files exist.
     */
    public static void claim(Path path, String engine, Disk disk) throws IOException {
        int format = storeFile(path, disk).map(StoreFile::format).orElse(StoreFile.FIRST_FORMAT);
        claim(path, new StoreFile(engine, format), disk);
    }

    private static void claim(Path path, StoreFile owner, Disk disk) throws IOException {
        byte[] text = owner.encode();
        publish(path, disk, FileNames.STORE, file -> file.append(text, 0, text.length));
    }

    /** Marks a copy of this directory as belonging to the engine. */
    public void claimCopy(Path copy, String engine) throws IOException {
        if (disk.exists(file(FileNames.CLOCK))) {
            disk.copy(file(FileNames.CLOCK), copy.resolve(FileNames.CLOCK));
        }
        if (TlsMarker.isIn(path, disk)) {
            TlsMarker.create(copy, disk);
        }
        claim(copy, new StoreFile(engine, format), disk);
    }

    /** Returns whether the directory may contain entries with a TTL. */
    public boolean mayHaveExpiringEntries() {
        return StoreFile.allowsExpiry(format);
    }

    /** Like {@link #mayHaveExpiringEntries()}, for any directory. Takes no lock. */
    public static boolean mayHaveExpiringEntries(Path path, Disk disk) throws IOException {
        return storeFile(path, disk)
                .filter(store -> StoreFile.allowsExpiry(store.format()))
                .isPresent();
    }

    /**
     * Upgrades the directory format to allow entries with a TTL. Programs without TTL support then refuse to open it.
     */
    public synchronized void allowExpiringEntries() throws IOException {
        upgradeTo(mayHaveRangeTombstones() ? StoreFile.WITH_BOTH : StoreFile.WITH_EXPIRING_ENTRIES);
    }

    /** Returns whether the directory's logs and manifest may contain range deletions. */
    public boolean mayHaveRangeTombstones() {
        return StoreFile.allowsRanges(format);
    }

    /** Upgrades the directory format to allow range tombstones. Programs without them then refuse to open it. */
    public synchronized void allowRangeTombstones() throws IOException {
        upgradeTo(mayHaveExpiringEntries() ? StoreFile.WITH_BOTH : StoreFile.WITH_RANGE_TOMBSTONES);
    }

    /** Upgrades a store of the course to {@link StoreFile#COURSE_LAYOUT}, if necessary. Older programs then refuse it. */
    public synchronized void allowCourseLayout() throws IOException {
        if (format != StoreFile.COURSE_LAYOUT) {
            upgradeTo(StoreFile.COURSE_LAYOUT);
        }
    }

    private void upgradeTo(int newFormat) throws IOException {
        String engine = engineOf(path, disk).orElseThrow(() -> missing(file(FileNames.STORE)));
        claim(path, new StoreFile(engine, newFormat), disk);
        format = newFormat;
    }

    /** Creates the target directory of a copy. If the directory exists, it must be empty. */
    public static void requireEmpty(Path path, Disk disk) throws IOException {
        if (disk.isDirectory(path) && !disk.list(path).isEmpty()) {
            throw new FileSystemException(
                    path.toString(), null, "the directory is not empty; choose another one for the copy");
        }
        disk.createDirectories(path);
    }

    public Path path() {
        return path;
    }

    public Disk disk() {
        return disk;
    }

    /** Throws if this is a {@link GuardedDirectory} that was removed, replaced or overwritten while it was open. */
    public void check() throws IOException {
        ownershipCheck.run(this);
    }

    /** Returns a replacement for this object, which takes over its lock. */
    DataDirectory guardedBy(Disk guardedDisk, Step check) {
        DataDirectory guarded = new DataDirectory(path, guardedDisk, lock, check);
        guarded.format = format;
        return guarded;
    }

    public Path file(String name) {
        return path.resolve(name);
    }

    /** Returns the path of a file that the store must have. A missing file is reported as corruption. */
    public Path requireFile(String name) throws IOException {
        if (!disk.exists(file(name))) {
            throw missing(file(name));
        }
        return file(name);
    }

    public List<String> list() throws IOException {
        return disk.list(path);
    }

    /**
     * Writes a file atomically and durably: writes a temporary file, fsyncs it, renames it, and fsyncs the directory. A
     * crash leaves either the complete new file or the previous state.
     */
    public void publish(String name, Content content) throws IOException {
        publish(path, disk, name, content);
    }

    public static void publish(Path directory, Disk disk, String name, Content content) throws IOException {
        Path temporary = directory.resolve(FileNames.temporary(name));
        try {
            try (AppendFile file = disk.create(temporary)) {
                content.writeTo(file);
                file.force();
            }
            disk.rename(temporary, directory.resolve(name));
        } catch (IOException | RuntimeException | Error e) {
            discard(disk, temporary, e);
            throw e;
        }
        disk.forceDirectory(directory);
    }

    /** Renames a file and fsyncs the directory. */
    public void rename(String from, String to) throws IOException {
        disk.rename(file(from), file(to));
        disk.forceDirectory(path);
    }

    /**
     * Deletes an obsolete file without fsyncing the directory. If the file reappears after a crash, it is deleted
     * again.
     */
    public void delete(String name) throws IOException {
        disk.delete(file(name));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    /** Returns the exception for a missing required file, which counts as corruption. */
    public static CorruptionException missing(Path file) {
        return new CorruptionException(file, 0, "the file", "no such file");
    }

    static DataDirectory locked(Path path, Disk disk, Step first) throws IOException {
        Closeable lock;
        try {
            lock = disk.lock(path.resolve(FileNames.LOCK));
        } catch (FileLockedException e) {
            throw new StoreLockedException(path, e.holderPid());
        }
        try {
            DataDirectory directory = new DataDirectory(path, disk, lock, unguarded -> {});
            first.run(directory);
            return directory;
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, lock);
            throw e;
        }
    }

    /** Returns whether the lock file still names an owner. A clean close leaves an empty line. */
    private static boolean isLeftOpen(Path lock, Disk disk) throws IOException {
        return disk.exists(lock) && disk.size(lock) > 1;
    }

    void checkOwner(StoreFile owner, String engine) throws WrongEngineException {
        if (!owner.engine().equals(engine)) {
            throw new WrongEngineException(path, owner.engine(), engine);
        }
        format = owner.format();
    }

    private void removeLeftOvers() throws IOException {
        for (String name : list()) {
            if (FileNames.isLeftOver(name)) {
                delete(name);
            }
        }
    }

    private static void discard(Disk disk, Path temporary, Throwable because) {
        try {
            if (disk.exists(temporary)) {
                disk.delete(temporary);
            }
        } catch (IOException e) {
            because.addSuppressed(e);
        }
    }
}
