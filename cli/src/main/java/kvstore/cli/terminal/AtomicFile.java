package kvstore.cli.terminal;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Atomic file replacement: writes a temporary file, fsyncs it, and renames it over the target. */
public final class AtomicFile {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final Pattern HIDDEN = Pattern.compile("\\.update-(\\d{1,18})\\..*");

    private AtomicFile() {}

    /** Writes the file's content. */
    @FunctionalInterface
    public interface Content {
        void writeTo(Output out) throws IOException;
    }

    /**
     * Checks that the target can be written, before any work is spent on its content.
     *
     * @param replace whether an existing file may be replaced
     * @param howToReplace the command that would replace it, for the error message
     */
    public static void requirePlace(Path target, boolean replace, String howToReplace) throws IOException {
        if (Files.isDirectory(target)) {
            throw new FileSystemException(target.toString(), null, "is a directory, not a file");
        }
        Destination destination = Destination.of(target);
        Path parent = requireDirectoryFor(destination.path());
        if (!destination.isStream() && !Files.isWritable(parent)) {
            throw new IOException("no permission to write into " + parent);
        }
        if (Files.exists(target) && !replace) {
            throw new IOException(target + " exists already; name another file, or replace it with " + howToReplace);
        }
    }

    /** Returns the target's parent directory, or throws if that does not exist. */
    public static Path requireDirectoryFor(Path target) throws IOException {
        Path parent = target.toAbsolutePath().getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            throw new IOException("there is no directory " + parent + " for " + target + "; create it first");
        }
        return parent;
    }

    /**
     * Writes a file atomically. A symbolic link is followed, and the replaced file keeps its owner and permissions.
     * Pipes, devices and {@code /dev/stdout} are written in place.
     *
     * @throws IllegalArgumentException if the target belongs to a store or a cluster node
     */
    public static void write(Path target, Content content) throws IOException {
        write(target, FilePermissions.DEFAULT, content);
    }

    /** Like {@link #write(Path, Content)}, for a store's data: only the owner can read a new file. */
    public static void writePrivate(Path target, Content content) throws IOException {
        write(target, FilePermissions.PRIVATE, content);
    }

    private static void write(Path target, FilePermissions ofNewFile, Content content) throws IOException {
        Destination destination = Destination.of(target);
        requireDirectoryFor(destination.path());
        if (destination.isStream()) {
            try (OutputStream stream = destination.openStream()) {
                write(stream, target, content);
            }
        } else {
            Path file = destination.path();
            StoreFiles.requireNone(file);
            replace(file, unfinished(file), FilePermissions.of(file, ofNewFile), target, content);
        }
    }

    /**
     * Writes a file in a directory that {@code kv} maintains, such as a working copy, so that an interruption leaves
     * either the old or the new contents. Creates missing directories, and replaces a symbolic link instead of
     * following it. The temporary file is hidden; if the process is killed, the next write there deletes it.
     */
    public static void install(Path file, byte[] contents) throws IOException {
        Path directory = Files.createDirectories(file.getParent());
        deleteAbandoned(directory);
        Path hidden = directory.resolve(".update-" + ProcessHandle.current().pid() + "." + UUID.randomUUID());
        replace(file, hidden, FilePermissions.DEFAULT, file, out -> out.write(contents));
    }

    /** Deletes the temporary files of processes that were killed. */
    private static void deleteAbandoned(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher name = HIDDEN.matcher(file.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private static void replace(Path file, Path unfinished, FilePermissions rights, Path target, Content content)
            throws IOException {
        FileChannel opened = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                rights.whileUnfinished(file));
        try (FileChannel channel = opened) {
            write(Channels.newOutputStream(channel), target, content);
            rights.giveTo(unfinished);
            channel.force(true);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static void write(OutputStream stream, Path target, Content content) throws IOException {
        Output out = new Output(new BufferedOutputStream(stream, BUFFER_BYTES), target.toString());
        content.writeTo(out);
        out.flush();
    }

    /** Returns the temporary path, which contains the process id to avoid collisions. */
    private static Path unfinished(Path target) {
        return target.resolveSibling(
                target.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    }
}
