package kvstore.io;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/**
 * Determines whether a process holds a lock file. A PID alone is not proof: it may belong to another container or
 * machine, or may have been reused. But only the owner keeps the file open for writing, and Linux lists each process's
 * open files in {@code /proc}.
 */
final class LockOwner {
    private static final Path PROCESSES = Path.of("/proc");
    private static final String DESCRIPTORS = "fd";

    private LockOwner() {}

    /** Returns whether the operating system exposes the open files of processes. */
    static boolean canBeSeen() {
        return Files.isDirectory(PROCESSES.resolve("self").resolve(DESCRIPTORS));
    }

    /** Returns whether the process is known to have the file open for writing. */
    static boolean is(long pid, Path file) {
        if (pid != ProcessHandle.current().pid() && Files.exists(PROCESSES.resolve("self/task/" + pid))) {
            return false; // one of our threads has reused the PID, so /proc would list our own files
        }
        Path descriptors = PROCESSES.resolve(Long.toString(pid)).resolve(DESCRIPTORS);
        try (DirectoryStream<Path> open = Files.newDirectoryStream(descriptors)) {
            for (Path descriptor : open) {
                if (writesTo(descriptor, file)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            return false; // there is no such process, or it belongs to another user
        }
    }

    /** In {@code /proc}, a descriptor is a symbolic link to its file, whose permissions reflect the open mode. */
    private static boolean writesTo(Path descriptor, Path file) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(file.getFileName())
                    && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    && Files.isSameFile(descriptor, file);
        } catch (IOException e) {
            return false; // closed concurrently
        }
    }
}
