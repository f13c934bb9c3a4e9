package kvstore.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/**
 * A watchdog that terminates the marked processes if this JVM is killed. The watchdog is a shell that reads a pipe from
 * this JVM, so it detects any kind of exit. It finds the processes as {@link ProcessTree} does: by their mark on
 * Linux, and elsewhere as the descendants of the root.
 */
final class ProcessWatchdog implements Closeable {
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            read -r word && exit
            if [ -n "$0" ]; then
                marked() { grep -l "$0" /proc/[0-9]*/environ | cut -d / -f 3; }
            else
                tree=$(ps -A -o pid= -o ppid= | awk -v root="$2" '{ parent[$1] = $2 } END {
                    for (pid in parent) {
                        for (up = pid; up != root && (up in parent) && parent[up] != up; up = parent[up]) {}
                        if (up == root) print pid
                    } }')
                marked() { for pid in $tree; do kill -0 "$pid" && echo "$pid"; done; }
            fi
            kill -TERM $(marked)
            left=$1
            while [ "$left" -gt 0 ] && [ -n "$(marked)" ]; do sleep 1; left=$((left - 1)); done
            kill -KILL $(marked)
            """;

    private static final byte[] DISMISSAL = {'\n'};

    private final Process shell;

    private ProcessWatchdog(Process shell) {
        this.shell = shell;
    }

    /**
     * Starts the watchdog.
     *
     * @param mark the name of the environment variable that marks the processes; empty if there is no
     *     {@code /proc} to search
     * @param timeout the grace period between SIGTERM and SIGKILL
     * @throws IOException if this machine has no shell
     */
    static ProcessWatchdog begin(String mark, Process root, Duration timeout) throws IOException {
        return new ProcessWatchdog(new ProcessBuilder(
                        "sh", "-c", SCRIPT, mark, Long.toString(timeout.toSeconds()), Long.toString(root.pid()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** Simulates the death of this JVM by closing the pipe. */
    void vanish() throws IOException {
        shell.getOutputStream().close();
    }

    int awaitEnd() throws InterruptedException {
        return shell.waitFor();
    }

    /** Dismisses the watchdog, so that the processes may outlive this JVM. */
    @Override
    public void close() throws IOException {
        try (OutputStream connection = shell.getOutputStream()) {
            connection.write(DISMISSAL);
        }
    }
}
