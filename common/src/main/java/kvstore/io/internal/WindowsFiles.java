package kvstore.io.internal;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kvstore.io.AppendFile;
import kvstore.io.Disk;

/**
 * Implements the guarantees of {@link Disk} on Windows, hiding these restrictions from the engines:
 *
 * <ul>
 *   <li>An open file cannot be renamed or deleted, so files that are being written are closed first ({@link
 *       ReleasableFile}).
 *   <li>Virus scanners briefly open new files, so operations that they block are retried.
 *   <li>A directory cannot be fsynced. However, NTFS journals all directory changes in order, and fsyncing a new file
 *       flushes the journal up to its creation. A marker file is therefore created, fsynced and deleted.
 * </ul>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WindowsFiles {
    /** The file whose fsync flushes the journal. A crash may leave it behind, so it is hidden from listings. */
    private static final String MARKER = ".kv-fsync";

    private static final int PAUSE_MILLIS = 20;
    private static final int ATTEMPTS = 500;

    private static final Pattern RESERVED =
            Pattern.compile("(?i)(con|prn|aux|nul|com[1-9]|lpt[1-9])(\\..*)?|.*[^.][. ]+");

    private final Calls calls;
    private final Set<ReleasableFile> open = ConcurrentHashMap.newKeySet();

    /** The underlying Windows file operations. */
    public interface Calls {
        boolean exists(Path path) throws IOException;

        AppendFile create(Path file) throws IOException;

        /** Opens a file, fsyncs it, and closes it. */
        void force(Path file) throws IOException;

        void rename(Path from, Path to) throws IOException;

        void delete(Path file) throws IOException;

        /** Sleeps to give another program time to close a file. Preserves the interrupt status. */
        void pause(int millis);
    }

    public WindowsFiles(Calls calls) {
        this.calls = calls;
    }

    /** Rejects a reserved device name, or a name that ends in a dot or space, which Windows would strip. */
    public static void checkName(Path path) throws FileSystemException {
        if (RESERVED.matcher(String.valueOf(path.getFileName())).matches()) {
            throw new FileSystemException(
                    path.toString(), null, "Windows has no files and directories of that name; choose another one");
        }
    }

    /** Removes the marker file from a directory listing. */
    public static List<String> withoutMarker(List<String> names) {
        return names.stream().filter(name -> !name.equals(MARKER)).toList();
    }

    /** Wraps a newly opened file, so that it does not block {@link #rename} and {@link #delete}. */
    public AppendFile releasable(Path path, AppendFile file) {
        ReleasableFile releasable = new ReleasableFile(normal(path), file, calls, open::remove);
        open.add(releasable);
        return releasable;
    }

    /** Implements {@link Disk#rename}. Files that were open under either name accept no further appends. */
    public void rename(Path from, Path to) throws IOException {
        for (ReleasableFile replaced : openAs(to)) {
            replaced.forceAndRelease();
        }
        ReleasableFile.move(openAs(from), normal(to), () -> patiently(to, () -> calls.rename(from, to)));
    }

    public void delete(Path file) throws IOException {
        for (ReleasableFile deleted : openAs(file)) {
            deleted.release();
        }
        patiently(file, () -> calls.delete(file));
    }

    /** Implements {@link Disk#forceDirectory}. */
    public synchronized void forceDirectory(Path directory) throws IOException {
        Path marker = directory.resolve(MARKER);
        removeMarker(directory);
        patiently(marker, () -> calls.create(marker).close());
        calls.force(marker);
        removeMarker(directory);
    }

    /** Deletes any leftover marker file. Call it before deleting a directory. */
    public synchronized void removeMarker(Path directory) throws IOException {
        Path marker = directory.resolve(MARKER);
        if (calls.exists(marker)) {
            delete(marker);
        }
    }

    private List<ReleasableFile> openAs(Path path) {
        Path name = normal(path);
        return open.stream().filter(file -> file.hasName(name)).toList();
    }

    private static Path normal(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /**
     * Retries an operation that may have failed because the file is in use. Java has no specific exception for that
     * case.
     */
    private void patiently(Path file, ReleasableFile.Change change) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                change.make();
                return;
            } catch (FileSystemException e) {
                if (e.getClass() != FileSystemException.class && !(e instanceof AccessDeniedException)) {
                    throw e;
                }
                if (attempt == ATTEMPTS) {
                    throw new IOException(
                            "cannot change " + file + ": another program has kept it open for "
                                    + ATTEMPTS * PAUSE_MILLIS / 1_000
                                    + " seconds, or there is no permission; close that"
                                    + " program, and exclude the directory from virus scans and cloud folders",
                            e);
                }
                calls.pause(PAUSE_MILLIS);
            }
        }
    }
}
