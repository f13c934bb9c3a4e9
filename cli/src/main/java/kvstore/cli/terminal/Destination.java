package kvstore.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * An output path with its symbolic links resolved.
 *
 * @param path the final path: not a link, or the path of an open file descriptor
 * @param isStream whether it must be written in place: a pipe, a device, or an open descriptor such as {@code
 *     /dev/stdout}. A file renamed to that path would not reach the reader
 */
record Destination(Path path, boolean isStream) {
    static final int MAX_LINKS = 40;

    private static final Pattern OPEN_FILES = Pattern.compile("/dev/fd|/proc/\\d+(/task/\\d+)?/fd");

    static Destination of(Path target) throws IOException {
        Path at = target;
        for (int links = 0; Files.isSymbolicLink(at) && !isOpenFile(at); links++) {
            if (links == MAX_LINKS) {
                throw new FileSystemException(target.toString(), null, "its symbolic links form a loop");
            }
            RootAccess.checkOutput(at, true);
            at = at.resolveSibling(Files.readSymbolicLink(at));
        }
        boolean isStream = isOpenFile(at) || (Files.exists(at) && !Files.isRegularFile(at));
        RootAccess.checkOutput(at, isStream);
        return new Destination(at, isStream);
    }

    /** Returns whether the path names an open file descriptor. Such a path is, or looks like, a symbolic link. */
    private static boolean isOpenFile(Path path) throws IOException {
        return OPEN_FILES.matcher(directoryOf(path)).matches();
    }

    private static String directoryOf(Path path) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        return directory != null && Files.exists(directory)
                ? directory.toRealPath().toString()
                : "";
    }

    /** Opens the destination for writing in place. */
    OutputStream openStream() throws IOException {
        if (isStandardOutput()) {
            return new FileOutputStream(FileDescriptor.out) {
                @Override
                public void close() {
                    // Standard output belongs to the process.
                }
            };
        }
        return isOpenFile(path)
                ? Files.newOutputStream(path, StandardOpenOption.WRITE, StandardOpenOption.APPEND)
                : Files.newOutputStream(path, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * Standard output must not be reopened by name: a file that it is redirected to would be overwritten from the
     * start.
     */
    private boolean isStandardOutput() throws IOException {
        String directory = directoryOf(path);
        return path.endsWith("1")
                && (directory.equals("/dev/fd")
                        || directory.equals("/proc/" + ProcessHandle.current().pid() + "/fd"));
    }
}
