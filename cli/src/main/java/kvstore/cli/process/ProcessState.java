package kvstore.cli.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import kvstore.io.internal.OperatingSystem;

/** Reads a process's state, such as stopped or zombie, from the operating system. Not available on Windows. */
public final class ProcessState {
    private static final Path PROCESSES = Path.of("/proc");
    private static final char STOPPED = 'T';
    private static final char ZOMBIE = 'Z';
    private static final char UNKNOWN = '?';
    private static final long LOOK_MILLIS = 20;

    private ProcessState() {}

    /** Returns whether the process is suspended by a signal. */
    public static boolean isPaused(long pid) {
        boolean hasFiles = OperatingSystem.isWindows() || Files.isDirectory(PROCESSES.resolve("self"));
        return (hasFiles ? of(pid) : asPsSays(pid)) == STOPPED;
    }

    /** Returns whether another process group has this process's terminal. Only Linux reports that cheaply. */
    public static boolean isBackgroundJob() {
        try {
            String status = Files.readString(PROCESSES.resolve("self/stat"));
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            String group = fields[2];
            String foreground = fields[5];
            return !foreground.equals("-1") && !foreground.equals(group);
        } catch (IOException | IndexOutOfBoundsException otherSystem) {
            return false;
        }
    }

    /** Reads the state with {@code ps}, for macOS. Starts a process, so it is too slow for frequent polling. */
    static char asPsSays(long pid) {
        try {
            Process ps = new ProcessBuilder("ps", "-o", "stat=", "-p", Long.toString(pid))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream said = ps.getInputStream()) {
                String state = new String(said.readAllBytes(), StandardCharsets.US_ASCII).strip();
                return state.isEmpty() ? UNKNOWN : state.charAt(0);
            }
        } catch (IOException noSuchProgram) {
            return UNKNOWN;
        }
    }

    /**
     * Returns whether the process has exited, counting zombies. Java reports a process as alive until its parent reaps
     * it, which never happens in a container whose init process does not reap.
     */
    public static boolean hasEnded(ProcessHandle process) {
        return !process.isAlive() || (of(process.pid()) == ZOMBIE && !hasOtherThreads(process.pid()));
    }

    /** The first thread becomes a zombie while the others may still hold the process's locks and ports. */
    private static boolean hasOtherThreads(long pid) {
        String[] threads = PROCESSES.resolve(pid + "/task").toFile().list();
        return threads != null && threads.length > 1;
    }

    /** Waits for a process to exit; returns false on timeout. */
    public static boolean awaitEnd(ProcessHandle process, long seconds) throws InterruptedException {
        long started = System.nanoTime();
        while (!hasEnded(process)) {
            if (System.nanoTime() - started > TimeUnit.SECONDS.toNanos(seconds)) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
        return true;
    }

    /** Returns the state letter in {@code /proc/PID/stat}, which follows the parenthesized program name. */
    private static char of(long pid) {
        try {
            String status =
                    Files.readString(PROCESSES.resolve(Long.toString(pid)).resolve("stat"));
            return status.charAt(status.lastIndexOf(')') + 2);
        } catch (IOException | IndexOutOfBoundsException otherSystemOrEnded) {
            return UNKNOWN;
        }
    }
}
