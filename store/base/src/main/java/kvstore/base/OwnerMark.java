package kvstore.base;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kvstore.io.Closing;

/**
 * A lock file that marks a temporary directory as in use, to distinguish it from directories left behind by killed
 * processes.
 *
 * <p>The owner holds the lock while it runs, and the operating system releases the lock however the process ends. A
 * process ID would be less reliable: it may have been reused, or be meaningless inside another container.
 */
public final class OwnerMark implements AutoCloseable {
    private static final String OWNER = "owner";

    /**
     * The directories marked by this process. Their lock files must not be probed: closing a file releases all of the
     * process's locks on it.
     */
    private static final Set<Path> HERE = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel locked;

    private OwnerMark(Path directory, FileChannel locked) {
        this.directory = directory;
        this.locked = locked;
    }

    /**
     * Marks a directory that this process created.
     *
     * @throws IOException if it cannot be written to
     */
    @SuppressWarnings("resource") // the caller closes it
    public static OwnerMark on(Path directory) throws IOException {
        HERE.add(directory);
        try {
            return new OwnerMark(directory, locked(directory));
        } catch (IOException | RuntimeException e) {
            HERE.remove(directory);
            throw e;
        }
    }

    /** Locks the file before renaming it into place, so that it is never visible unlocked while this process runs. */
    private static FileChannel locked(Path directory) throws IOException {
        Path unnamed = directory.resolve(OWNER + ".new");
        FileChannel channel = FileChannel.open(unnamed, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            channel.lock();
            String process = "process " + ProcessHandle.current().pid() + "\n"; // informational only
            channel.write(ByteBuffer.wrap(process.getBytes(StandardCharsets.UTF_8)));
            Files.move(unnamed, directory.resolve(OWNER), StandardCopyOption.ATOMIC_MOVE);
            return channel;
        } catch (IOException | RuntimeException e) {
            Closing.after(e, channel);
            throw e;
        }
    }

    /**
     * Deletes marked sibling directories of the same user whose process has exited. A directory that cannot be deleted
     * is reported too.
     *
     * @param names a glob for the directory names, such as {@code kv-live-*}
     * @param whose describes the owner in messages, such as {@code a comparison}
     * @param told receives one message per directory
     */
    public void removeLeftOvers(String names, String whose, Consumer<String> told) {
        Path place = Objects.requireNonNull(directory.getParent());
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(place, names)) {
            all.forEach(found::add);
        } catch (IOException | DirectoryIteratorException e) {
            told.accept("cannot see what " + whose + " may have left in " + place + ": " + e.getMessage());
        }
        for (Path each : found) {
            if (!HERE.contains(each)) {
                removeIfLeftOver(each, whose, told);
            }
        }
    }

    private void removeIfLeftOver(Path other, String whose, Consumer<String> told) {
        try {
            if (isOurs(other) && removeUnlessLocked(other)) {
                told.accept("removed " + other + ", which " + whose + " that was killed had left");
            }
        } catch (IOException e) {
            told.accept("cannot remove " + other + ", which " + whose + " that was killed has left: " + e.getMessage());
        }
    }

    private boolean isOurs(Path other) throws IOException {
        return Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(directory))
                && Files.isRegularFile(other.resolve(OWNER), LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean removeUnlessLocked(Path other) throws IOException {
        try (FileChannel channel = FileChannel.open(other.resolve(OWNER), StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                return false;
            }
            delete(other);
            return true;
        }
    }

    /**
     * Deletes the lock file last, so that an interrupted deletion leaves a directory that is still recognised as
     * abandoned.
     */
    private static void delete(Path marked) throws IOException {
        Path owner = marked.resolve(OWNER);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(marked)) {
            for (Path each : all) {
                if (!each.equals(owner)) {
                    FileTree.delete(each);
                }
            }
        }
        FileTree.delete(marked);
    }

    /** Deletes the directory recursively. */
    public void deleteDirectory() throws IOException {
        if (Files.exists(directory)) {
            delete(directory);
        }
    }

    /** Releases the lock, which marks the directory as unused. */
    @Override
    public void close() throws IOException {
        try {
            locked.close();
        } finally {
            HERE.remove(directory);
        }
    }
}
