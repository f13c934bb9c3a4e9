package kvstore.cli.owner;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kvstore.io.AppendFile;
import kvstore.io.Closing;
import kvstore.io.ForwardingDisk;
import kvstore.io.RealDisk;

/**
 * Root's disk for another user's directory. Files in it are opened for writing with {@code O_NOFOLLOW}, and new ones
 * are transferred to the owner while still empty, so a killed command leaves the store usable. Files elsewhere remain
 * root's.
 */
public final class OwnerDisk extends ForwardingDisk {
    private final Path given;
    private final UserDirectory directory;
    private final Consumer<String> warnings;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param given the directory's path as the store spells it */
    public OwnerDisk(Path given, UserDirectory directory, Consumer<String> warnings) {
        super(RealDisk.instance());
        this.given = given.toAbsolutePath().normalize();
        this.directory = directory;
        this.warnings = warnings;
    }

    /** Transfers the new directories, and the new files that have bypassed this disk. */
    public void transferNew() throws IOException {
        try {
            directory.transferNew();
        } catch (UserDirectory.TransferRefusedException e) {
            warnOnce(e);
        }
    }

    private void warnOnce(IOException refusal) {
        if (!warned.getAndSet(true)) {
            warnings.accept(
                    refusal.getMessage() + "; run 'chown -R' on " + directory.path() + " before that user opens it");
        }
    }

    private boolean isInside(Path file) {
        return file.toAbsolutePath().normalize().startsWith(given);
    }

    private Path real(Path file) {
        return directory.path().resolve(given.relativize(file.toAbsolutePath().normalize()));
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        if (!isInside(file)) {
            return disk.create(file);
        }
        NoFollowFile created = new NoFollowFile(real(file), 0, StandardOpenOption.CREATE_NEW);
        try {
            directory.transfer(real(file));
            return created;
        } catch (UserDirectory.TransferRefusedException e) {
            warnOnce(e);
            return created;
        } catch (IOException e) {
            Closing.after(e, created);
            throw e;
        }
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        return isInside(file) ? new NoFollowFile(real(file), end, StandardOpenOption.READ) : disk.openLog(file, end);
    }

    @Override
    public Closeable lock(Path file) throws IOException {
        if (!isInside(file)) {
            return disk.lock(file);
        }
        if (!exists(file)) {
            create(file).close();
        }
        disk.checkNotLocked(file); // reports the holder, and detects a lock of this process
        return new NoFollowFile(real(file), 0, StandardOpenOption.READ).lock();
    }

    @Override
    public AppendFile createPrivate(Path file) throws IOException {
        return disk.createPrivate(file);
    }

    @Override
    public void pointTo(Path existing, Path pointer) throws IOException {
        disk.pointTo(existing, pointer);
    }

    @Override
    public void deleteDirectory(Path path) throws IOException {
        disk.deleteDirectory(path);
    }

    @Override
    public OptionalLong lockedBy(Path file) throws IOException {
        return disk.lockedBy(file);
    }
}
