package kvstore.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process and all its descendants, which can be terminated together.
 *
 * <p>An orphaned process loses the link to its ancestors, so all descendants inherit a marker environment variable, by
 * which they are found on Linux. On other systems, orphans are missed.
 */
public final class ProcessTree {
    private static final long LOOK_MILLIS = 20;

    /** Consecutive empty scans needed, because the marker of a process is invisible during {@code exec}. */
    private static final int LOOKS = 2;

    /** Time to wait after SIGKILL. A process that is blocked on a failed disk or file server may not exit even then. */
    private static final long FORCED_SECONDS = 10;

    private static final long LISTED_SECONDS = 2;

    private final Process root;
    private final String mark;

    private ProcessTree(Process root, String mark) {
        this.root = root;
        this.mark = mark;
    }

    /**
     * Starts a program.
     *
     * @throws IOException if the program does not exist or cannot be executed
     */
    public static ProcessTree start(ProcessBuilder command) throws IOException {
        String mark = "KV_STARTED_BY_" + UUID.randomUUID().toString().replace('-', '_');
        command.environment().put(mark, "1");
        return new ProcessTree(command.start(), mark);
    }

    /**
     * Starts a watchdog that terminates the tree if this JVM is killed.
     *
     * @param timeout the grace period before SIGKILL
     * @return a handle that dismisses the watchdog when closed
     */
    public Closeable guard(Duration timeout) throws IOException {
        return ProcessWatchdog.begin(mark, root, timeout);
    }

    String mark() {
        return mark;
    }

    /** Returns the root process. */
    public Process root() {
        return root;
    }

    /**
     * Sends SIGTERM to all processes, and SIGKILL to those still running after the grace period. Blocks until they have
     * exited, and returns any that could not be killed.
     */
    public List<ProcessHandle> end(Duration timeout) throws InterruptedException {
        return end(Optional.of(root.toHandle()), mark, timeout);
    }

    /** @param root empty if it has already exited */
    static List<ProcessHandle> end(Optional<ProcessHandle> root, String mark, Duration timeout)
            throws InterruptedException {
        long forced = System.nanoTime() + timeout.toNanos();
        Set<ProcessHandle> told = new HashSet<>();
        int looksWithoutAny = 0;
        while (true) {
            List<ProcessHandle> running = running(root, mark, told);
            looksWithoutAny = running.isEmpty() ? looksWithoutAny + 1 : 0;
            boolean force = System.nanoTime() - forced > 0;
            if (looksWithoutAny == LOOKS) {
                awaitAbsence(told);
                return List.of();
            }
            if (System.nanoTime() - forced > TimeUnit.SECONDS.toNanos(FORCED_SECONDS)) {
                return running;
            }
            for (ProcessHandle process : running) {
                boolean isNew = told.add(process);
                if (force) {
                    process.destroyForcibly();
                } else if (isNew) {
                    process.destroy();
                }
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /**
     * Waits briefly for the terminated processes to be reaped, because the next owner of their resources may check
     * their process ids. In a container whose init process does not reap, they remain zombies.
     */
    private static void awaitAbsence(Set<ProcessHandle> ended) throws InterruptedException {
        long started = System.nanoTime();
        while (ended.stream().anyMatch(ProcessHandle::isAlive)
                && System.nanoTime() - started < TimeUnit.SECONDS.toNanos(LISTED_SECONDS)) {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /** @param known the processes found earlier, which may be orphans by now */
    private static List<ProcessHandle> running(Optional<ProcessHandle> root, String mark, Set<ProcessHandle> known) {
        return Stream.of(
                        root.stream(),
                        root.stream().flatMap(ProcessHandle::descendants),
                        known.stream(),
                        ProcessHandle.allProcesses().filter(process -> isMarked(process, mark)))
                .flatMap(processes -> processes)
                .distinct()
                .filter(process -> !ProcessState.hasEnded(process))
                .toList();
    }

    private static boolean isMarked(ProcessHandle process, String mark) {
        Path environment = Path.of("/proc", Long.toString(process.pid()), "environ");
        try {
            return new String(Files.readAllBytes(environment), StandardCharsets.ISO_8859_1).contains(mark);
        } catch (IOException otherSystemOrUserOrEnded) {
            return false;
        }
    }
}
