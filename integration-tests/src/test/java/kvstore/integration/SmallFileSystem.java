package kvstore.integration;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import kvstore.programs.Programs;

/** A real in-memory file system of a few MiB, whose free space is controlled by a filler file. */
public final class SmallFileSystem implements Closeable {
    /** The allocation unit. */
    static final int PAGE_BYTES = 4 << 10;

    private static final int MEBIBYTES = 2;

    private final Path mountPoint;
    private final Path ballast;

    private SmallFileSystem(Path mountPoint) {
        this.mountPoint = mountPoint;
        this.ballast = mountPoint.resolve("ballast");
    }

    /** Mounts the file system, or skips the test with a message if that is not possible. */
    static SmallFileSystem mount(Path mountPoint) throws IOException {
        Optional<SmallFileSystem> mounted = tryMount(mountPoint, MEBIBYTES);
        if (mounted.isEmpty()) {
            Programs.skip("a test with a full disk", "no tmpfs can be mounted here");
        }
        return mounted.orElseThrow();
    }

    /** Mounts a file system of the given size, if this machine permits it. */
    public static Optional<SmallFileSystem> tryMount(Path mountPoint, int mebibytes) throws IOException {
        // By default, all users may write to a tmpfs, and root refuses to keep a store there.
        int status =
                run("mount", "-t", "tmpfs", "-o", "mode=755,size=" + mebibytes + "m", "tmpfs", mountPoint.toString());
        return status == 0 ? Optional.of(new SmallFileSystem(mountPoint)) : Optional.empty();
    }

    Path path() {
        return mountPoint;
    }

    /** Fills the file system, leaving the given number of pages free. */
    public void leavePages(int pages) throws IOException {
        makeRoom();
        long taken = Files.getFileStore(mountPoint).getUsableSpace() - (long) pages * PAGE_BYTES;
        byte[] page = new byte[PAGE_BYTES];
        Arrays.fill(page, (byte) 'b');
        try (OutputStream out = Files.newOutputStream(ballast)) {
            for (long bytes = 0; bytes < taken; bytes += PAGE_BYTES) {
                out.write(page);
            }
        }
    }

    public void makeRoom() throws IOException {
        Files.deleteIfExists(ballast);
    }

    void makeReadOnly() throws IOException {
        if (run("mount", "-o", "remount,ro", mountPoint.toString()) != 0) {
            throw new IOException("cannot be made read-only: " + mountPoint);
        }
    }

    @Override
    public void close() throws IOException {
        if (run("umount", "-l", mountPoint.toString()) != 0) {
            throw new IOException("cannot be unmounted: " + mountPoint);
        }
    }

    private static int run(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted: " + String.join(" ", command), e);
        }
    }
}
