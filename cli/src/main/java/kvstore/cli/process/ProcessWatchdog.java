package kvstore.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A watchdog that terminates a {@link ProcessTree} if this JVM is killed. The watchdog is a small JVM that reads a pipe
 * from this one, so it detects any kind of exit on any system.
 */
final class ProcessWatchdog implements Closeable {
    private static final byte[] DISMISSAL = {'\n'};

    private final Process watchdog;

    private ProcessWatchdog(Process watchdog) {
        this.watchdog = watchdog;
    }

    /**
     * Starts the watchdog.
     *
     * @param mark the name of the environment variable that marks the processes
     * @param timeout the grace period between SIGTERM and SIGKILL
     */
    static ProcessWatchdog begin(String mark, Process root, Duration timeout) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-Xint",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                ProcessWatchdog.class.getName(),
                mark,
                Long.toString(root.pid()),
                timeout.toString());
        // The user's options could select a second collector or a port that is in use.
        command.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return new ProcessWatchdog(command.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** The watchdog's process. It waits in a shutdown hook, where Ctrl-C and SIGTERM do not end it. */
    public static void main(String[] arguments) {
        Optional<ProcessHandle> root = ProcessHandle.of(Long.parseLong(arguments[1]));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                if (System.in.read() < 0) {
                    var _ = ProcessTree.end(root, arguments[0], Duration.parse(arguments[2]));
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("the watchdog cannot supervise its processes", e);
            }
        }));
    }

    /** Simulates the death of this JVM by closing the pipe. */
    void vanish() throws IOException {
        watchdog.getOutputStream().close();
    }

    int awaitEnd() throws InterruptedException {
        return watchdog.waitFor();
    }

    /** Dismisses the watchdog, so that the processes may outlive this JVM. */
    @Override
    public void close() throws IOException {
        try (OutputStream connection = watchdog.getOutputStream()) {
            connection.write(DISMISSAL);
        }
    }
}
