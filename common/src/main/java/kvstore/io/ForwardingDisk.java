package kvstore.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A disk that forwards calls to a delegate. Subclasses override the calls that they intercept. Methods that have a
 * default implementation, such as {@link #copy} and {@link #createPublic}, keep it, so that subclasses also intercept
 * the calls of which they consist. A subclass that needs the delegate's own implementation must forward them itself.
 */
public abstract class ForwardingDisk implements Disk {
    protected final Disk disk;

    protected ForwardingDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return disk.isDirectory(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public Optional<FileIdentity> identity(Path path) throws IOException {
        return disk.identity(path);
    }

    @Override
    public long identityNanos() {
        return disk.identityNanos();
    }

    @Override
    public boolean isRemote(Path directory) throws IOException {
        return disk.isRemote(directory);
    }

    @Override
    public Optional<DiskSpace> space(Path directory) throws IOException {
        return disk.space(directory);
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        return disk.create(file);
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        return disk.openLog(file, end);
    }

    @Override
    public ReadFile openRead(Path file) throws IOException {
        return disk.openRead(file);
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        return disk.openImmutable(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        disk.link(existing, link);
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(file);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        disk.forceDirectory(directory);
    }

    @Override
    public Closeable lock(Path file) throws IOException {
        return disk.lock(file);
    }

    @Override
    public void checkNotLocked(Path file) throws IOException {
        disk.checkNotLocked(file);
    }
}
