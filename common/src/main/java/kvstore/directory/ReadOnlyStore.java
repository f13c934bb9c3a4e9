package kvstore.directory;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kvstore.CheckpointMode;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.StorageEngine;
import kvstore.StoreLockedException;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.WriteBatch;
import kvstore.explain.Trace;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.FileIdentity;
import kvstore.io.FileLockedException;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link StorageEngine#openReadOnly}: opens the engine on an {@link OverlayDisk}, and rejects writes.
 *
 * <p>No lock is held, because a checkpoint has no lock file and a reader must not create one. Instead, opening fails if
 * the directory is locked or changes before recovery has finished. From then on a writer cannot affect this store,
 * because the logs are in memory and all tables are open and immutable.
 */
public final class ReadOnlyStore extends ForwardingStore {
    private final Path directory;

    private ReadOnlyStore(KeyValueStore store, Path directory) {
        super(store);
        this.directory = directory;
    }

    /** Opens a store. The engine must use {@link StoreOptions#disk} for all I/O, and open all files during recovery. */
    public static KeyValueStore open(StorageEngine engine, Path directory, StoreOptions options) throws IOException {
        Disk disk = options.disk();
        if (!disk.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString(), null, "there is no such directory");
        }
        requireNoWriter(directory, disk);
        Map<String, FileIdentity> files = storeFiles(directory, disk);
        if (files.isEmpty()) { // if only some files are missing, the engine names them
            throw new FileSystemException(directory.toString(), null, "is not a store: it has no STORE file");
        }
        List<String> names = new ArrayList<>(files.keySet());
        names.addAll(ClockMarks.names(disk, directory)); // other readers may add more, which is no change of the data
        StoreOptions inMemory = options.withDisk(new OverlayDisk(disk, directory, names))
                .withDurability(Durability.SYNC) // needs no background thread and no flush on close
                .withoutCompaction();
        KeyValueStore store;
        try {
            store = engine.open(directory, inMemory);
        } catch (IOException e) {
            requireUnchanged(directory, disk, files); // a concurrent writer's changes look like corruption
            throw e;
        }
        try {
            requireUnchanged(directory, disk, files);
            return new ReadOnlyStore(store, directory);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, store);
            throw e;
        }
    }

    /** Like {@link StorageEngine#verify}, but does not write the lock file. Fails if a writer starts meanwhile. */
    public static VerifyReport verify(StorageEngine engine, Path directory, StoreOptions options) throws IOException {
        Disk disk = options.disk();
        requireNoWriter(directory, disk);
        Map<String, FileIdentity> files = storeFiles(directory, disk);
        VerifyReport report;
        try {
            report = engine.verify(directory, options.withDisk(new OverlayDisk(disk, directory, files.keySet())));
        } catch (IOException e) {
            requireUnchanged(directory, disk, files); // a concurrent writer's changes look like corruption
            throw e;
        }
        requireUnchanged(directory, disk, files);
        return report;
    }

    private static void requireNoWriter(Path directory, Disk disk) throws IOException {
        try {
            disk.checkNotLocked(directory.resolve(FileNames.LOCK));
        } catch (FileLockedException e) {
            throw new StoreLockedException(directory, e.holderPid());
        }
    }

    /** Checks the lock first, so that a writer that closes between the two checks is detected by its changes. */
    private static void requireUnchanged(Path directory, Disk disk, Map<String, FileIdentity> files)
            throws IOException {
        requireNoWriter(directory, disk);
        if (!storeFiles(directory, disk).equals(files)) {
            throw new IOException("the store in " + directory
                    + " was modified while it was being opened read-only; stop the writer, and try again");
        }
    }

    /** Returns the identity of each file that recovery may read. Includes the size, because timestamps are coarse. */
    private static Map<String, FileIdentity> storeFiles(Path directory, Disk disk) throws IOException {
        Map<String, FileIdentity> files = new HashMap<>();
        for (String name : disk.list(directory)) {
            if (FileNames.isData(name) || name.equals(FileNames.STORE)) {
                Path file = directory.resolve(name);
                try {
                    long size = disk.size(file);
                    disk.identity(file)
                            .map(found -> new FileIdentity(found.file(), List.of(found.changed(), size)))
                            .ifPresent(identity -> files.put(name, identity));
                } catch (NoSuchFileException e) {
                    // Deleted since the listing, so it counts as absent.
                }
            }
        }
        return files;
    }

    @Override
    public void put(byte[] key, byte[] value) {
        throw readOnly();
    }

    @Override
    public void delete(byte[] key) {
        throw readOnly();
    }

    @Override
    public void deleteRange(KeyRange range) {
        throw readOnly();
    }

    @Override
    public void write(WriteBatch batch) {
        throw readOnly();
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) {
        throw readOnly();
    }

    /** Commits a transaction that only reads. */
    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        if (batch.size() > 0) {
            throw readOnly();
        }
        store.writeIf(reads, batch);
    }

    @Override
    public void sync() {
        throw readOnly();
    }

    @Override
    public void flush() {
        throw readOnly();
    }

    @Override
    public void compact(KeyRange range) {
        throw readOnly();
    }

    @Override
    public void checkpoint(Path target) {
        throw readOnly();
    }

    @Override
    public void checkpoint(Path target, CheckpointMode mode) {
        throw readOnly();
    }

    private UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException(
                "the store was opened read-only, and cannot be changed: directory=" + directory);
    }
}
