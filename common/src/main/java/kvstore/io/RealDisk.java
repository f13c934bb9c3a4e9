package kvstore.io;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kvstore.io.internal.OperatingSystem;
import kvstore.io.internal.OwnerOnly;
import kvstore.io.internal.RemoteFileSystems;
import kvstore.io.internal.Uninterruptible;
import kvstore.io.internal.WindowsFiles;
import org.jspecify.annotations.Nullable;

/** The {@link Disk} implementation for the operating system's file system. */
public final class RealDisk implements Disk {
    private static final RealDisk INSTANCE = new RealDisk();

    /** {@code null} except on Windows. */
    private static final @Nullable WindowsFiles WINDOWS =
            OperatingSystem.isWindows() ? new WindowsFiles(new RealWindowsCalls()) : null;

    /** Shorter than it takes to replace a store's files, yet long enough for a thousand writes to share one check. */
    private static final long IDENTITY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Shared by all files, because they compete for the same page cache. */
    private final Residency residency = new Residency();

    private RealDisk() {}

    public static RealDisk instance() {
        return INSTANCE;
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (WINDOWS != null) {
            WindowsFiles.checkName(directory);
        }
        Path parent = directory.toAbsolutePath().normalize().getParent();
        if (!Files.isDirectory(directory)) {
            if (parent != null) {
                createDirectories(parent);
            }
            createDirectory(directory);
        }
        // Fsync the parent even if the directory existed: a killed process may have created it without the fsync. On
        // Windows the directory becomes durable with its first file.
        if (WINDOWS == null && parent != null && Files.isReadable(parent)) {
            forceDirectory(parent);
        }
    }

    private static void createDirectory(Path directory) throws IOException {
        try {
            Files.createDirectory(directory, OwnerOnly.directory(directory));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw new FileSystemException(directory.toString(), null, "is a file, not a directory");
            }
            // The directory was created concurrently.
        }
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            for (Path path : stream) {
                names.add(String.valueOf(path.getFileName()));
            }
        } catch (java.nio.file.DirectoryIteratorException e) {
            throw e.getCause();
        }
        Collections.sort(names);
        return WINDOWS == null ? names : WindowsFiles.withoutMarker(names);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return look(path, LinkOption.NOFOLLOW_LINKS).isPresent();
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return look(path).map(BasicFileAttributes::isDirectory).orElse(false);
    }

    /**
     * Returns a path's attributes, or empty only if it does not exist. {@link Files#exists} also returns {@code false}
     * on errors, so a store with an inaccessible inventory or manifest would appear to have none.
     */
    private static Optional<BasicFileAttributes> look(Path path, LinkOption... options) throws IOException {
        if (WINDOWS != null) {
            WindowsFiles.checkName(path);
        }
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, options));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (FileSystemException e) {
            if (liesBelowAFile(path)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean liesBelowAFile(Path path) {
        for (Path above = path.getParent(); above != null; above = above.getParent()) {
            if (Files.isRegularFile(above)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long size(Path file) throws IOException {
        return Files.size(file);
    }

    @Override
    public Optional<FileIdentity> identity(Path path) throws IOException {
        return look(path).map(RealDisk::identityOf);
    }

    /** Windows provides no file key to Java. It prevents open files from being replaced, so a constant key suffices. */
    private static FileIdentity identityOf(BasicFileAttributes found) {
        return new FileIdentity(found.fileKey() == null ? "" : found.fileKey(), found.lastModifiedTime());
    }

    @Override
    public long identityNanos() {
        return IDENTITY_NANOS;
    }

    @Override
    public boolean isRemote(Path directory) throws IOException {
        return RemoteFileSystems.hold(directory);
    }

    @Override
    public Optional<DiskSpace> space(Path directory) {
        File place = directory.toFile(); // a FileStore would read the mount table on every call
        long size = place.getTotalSpace();
        return size == 0 ? Optional.empty() : Optional.of(new DiskSpace(place.getUsableSpace(), size));
    }

    @Override
    public AppendFile createPublic(Path file) throws IOException {
        Files.createFile(file);
        return opened(file, new RealAppendFile(file));
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        Files.createFile(file, OwnerOnly.file(file));
        return opened(file, new RealAppendFile(file));
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        requireFile(file);
        return opened(file, new LogFile(file, end));
    }

    private static AppendFile opened(Path path, AppendFile file) {
        return WINDOWS == null ? file : WINDOWS.releasable(path, file);
    }

    @Override
    public ReadFile openRead(Path file) throws IOException {
        requireFile(file);
        return new RealReadFile(file);
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        requireFile(file);
        try {
            return MappedReadFile.open(file, residency);
        } catch (IOException | UnsupportedOperationException e) {
            // Mapping is unsupported or the mapping limit is reached. If the file is unreadable, openRead reports it.
            return openRead(file);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (WINDOWS == null) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } else {
            WINDOWS.rename(from, to);
        }
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        if (WINDOWS != null) {
            copy(existing, link); // a file's other hard links cannot be deleted while it is mapped
            return;
        }
        try {
            Files.createLink(link, existing.toRealPath()); // link to the target, not to a symbolic link
        } catch (UnsupportedOperationException | FileSystemException e) {
            if (exists(link)) {
                throw e;
            }
            copy(existing, link);
        }
    }

    @Override
    public void pointTo(Path existing, Path pointer) throws IOException {
        if (WINDOWS != null) {
            copy(existing, pointer); // symbolic links need a privilege
            return;
        }
        try {
            Files.createSymbolicLink(pointer, existing.toRealPath());
        } catch (UnsupportedOperationException e) {
            link(existing, pointer);
        }
    }

    @Override
    public void copy(Path existing, Path copy) throws IOException {
        FileCopy.bySystem(existing, copy);
    }

    @Override
    public void delete(Path file) throws IOException {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new DirectoryNotEmptyException(file.toString());
        }
        if (WINDOWS == null) {
            Files.delete(file);
        } else {
            WINDOWS.delete(file);
        }
    }

    @Override
    public void deleteDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw new NotDirectoryException(directory.toString());
        }
        if (WINDOWS != null) {
            WINDOWS.removeMarker(directory);
        }
        Files.delete(directory);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        if (WINDOWS != null) {
            WINDOWS.forceDirectory(directory);
            return;
        }
        // On Linux and macOS a directory can be fsynced through a read-only channel.
        try {
            var _ = Uninterruptible.io(() -> {
                try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                    channel.force(true);
                    return true;
                }
            });
        } catch (FileSystemException e) { // open failed; the exception already names the path and cause
            throw e;
        } catch (IOException e) {
            throw new IOException(
                    "cannot fsync the directory " + directory + " (file system "
                            + Files.getFileStore(directory).type() + "): " + e.getMessage()
                            + "; a crash could lose files there: choose a directory on a local disk, such as ext4 or xfs",
                    e);
        }
    }

    @Override
    public Closeable lock(Path file) throws IOException {
        return LockFile.acquire(file);
    }

    @Override
    public void checkNotLocked(Path file) throws IOException {
        if (exists(file)) {
            LockFile.checkNotLocked(file);
        }
    }

    @Override
    public OptionalLong lockedBy(Path file) throws IOException {
        return LockFile.ownerOf(file);
    }

    /**
     * Checks that an existing file could be locked, without modifying it.
     *
     * @throws FileLockedException if the file is locked
     */
    public void requireUnlocked(Path file) throws IOException {
        LockFile.requireFree(file);
    }

    private static void requireFile(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "is a directory, not a file");
        }
        if (!Files.exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
    }
}
