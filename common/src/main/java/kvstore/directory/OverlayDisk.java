package kvstore.directory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.FileIdentity;
import kvstore.io.ReadFile;

/**
 * A copy-on-write view of one store directory. Existing files are read from the underlying disk, and all changes stay
 * in memory. An engine can therefore run its normal recovery without modifying the directory.
 *
 * <p>The listing is fixed at construction, so a writer that opens the directory later does not affect it. Data written
 * to logs is counted but not kept, because recovery writes only records that it has already loaded.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OverlayDisk implements Disk {
    private final Disk disk;
    private final Path directory;

    /** The files by name. Guarded by this. */
    private final Map<String, OverlayFile> files = new TreeMap<>();

    /** The contents of a file. The instance is the file's identity. */
    interface OverlayFile {
        long size() throws IOException;

        /** Opens the file like {@link Disk#openImmutable} or {@link Disk#openRead}. */
        ReadFile open(boolean immutable) throws IOException;
    }

    /** @param names the existing files to show */
    OverlayDisk(Disk disk, Path directory, Collection<String> names) {
        this.disk = disk;
        this.directory = directory;
        names.forEach(name -> files.put(name, new ExistingFile(directory.resolve(name))));
    }

    private final class ExistingFile implements OverlayFile {
        private final Path path;

        ExistingFile(Path path) {
            this.path = path;
        }

        @Override
        public long size() throws IOException {
            return disk.size(path);
        }

        @Override
        public ReadFile open(boolean immutable) throws IOException {
            return immutable ? disk.openImmutable(path) : disk.openRead(path);
        }
    }

    @Override
    public void createDirectories(Path path) throws IOException {
        requireDirectory(path);
    }

    @Override
    public synchronized List<String> list(Path path) throws IOException {
        requireDirectory(path);
        return List.copyOf(files.keySet());
    }

    @Override
    public synchronized boolean exists(Path path) throws IOException {
        return isDirectory(path) || files.containsKey(nameOf(path));
    }

    @Override
    public boolean isDirectory(Path path) {
        return path.equals(directory);
    }

    @Override
    public long size(Path file) throws IOException {
        return find(file).size();
    }

    @Override
    public synchronized Optional<FileIdentity> identity(Path path) throws IOException {
        Object found = isDirectory(path) ? directory : files.get(nameOf(path));
        return Optional.ofNullable(found).map(file -> new FileIdentity(file, ""));
    }

    @Override
    public synchronized AppendFile create(Path file) throws IOException {
        String name = nameOf(file);
        MemoryFile created = name.equals(FileNames.temporary(FileNames.LOG))
                ? MemoryFile.discarding(file, 0)
                : MemoryFile.empty(file);
        if (files.putIfAbsent(name, created) != null) {
            throw new FileAlreadyExistsException(file.toString());
        }
        return created;
    }

    @Override
    public synchronized AppendFile openLog(Path file, long end) throws IOException {
        find(file);
        MemoryFile log = MemoryFile.discarding(file, end);
        files.put(nameOf(file), log);
        return log;
    }

    @Override
    public ReadFile openRead(Path file) throws IOException {
        return find(file).open(false);
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        return find(file).open(true);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        String target = nameOf(to);
        OverlayFile moved = find(from);
        files.remove(nameOf(from));
        files.put(target, moved);
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        copy(existing, link);
    }

    @Override
    public synchronized void delete(Path file) throws IOException {
        find(file);
        files.remove(nameOf(file));
    }

    @Override
    public void forceDirectory(Path path) throws IOException {
        requireDirectory(path);
    }

    /** Locks nothing, because each overlay belongs to one store. */
    @Override
    public Closeable lock(Path file) {
        return () -> {};
    }

    private synchronized OverlayFile find(Path file) throws IOException {
        OverlayFile found = files.get(nameOf(file));
        if (found == null) {
            throw new NoSuchFileException(file.toString());
        }
        return found;
    }

    private String nameOf(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (!file.equals(directory.resolve(name))) {
            throw outside(file);
        }
        return name;
    }

    private void requireDirectory(Path path) throws IOException {
        if (!isDirectory(path)) {
            throw outside(path);
        }
    }

    private IOException outside(Path path) {
        return new FileSystemException(path.toString(), null, "is outside the read-only store in " + directory);
    }
}
