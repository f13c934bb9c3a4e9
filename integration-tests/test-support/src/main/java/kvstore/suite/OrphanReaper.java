package kvstore.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Kills the processes that a test JVM started when that JVM exits, even by {@code kill -9}. Works only on Linux.
 *
 * <p>A watchdog shell waits for the end of a pipe from the JVM. It finds the processes by an inherited environment
 * variable, because the nodes of {@code kv cluster start} outlive their parent and so leave the process tree.
 */
public final class OrphanReaper implements TestExecutionListener {
    /** The variable that {@code pom.xml} sets to a different value in each of the test JVMs that run at a time. */
    public static final String VARIABLE = "KVSTORE_TEST_JVM";

    /** Spares Maven's next test JVM, which reuses the value. Its command line is empty during {@code exec}. */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            read -r line
            for pid in $(grep -lzxF "$0" /proc/[0-9]*/environ | cut -d / -f 3); do
                case $(tr -d '\\0' < /proc/$pid/cmdline) in
                    '' | *surefirebooter*) ;;
                    *) kill -KILL $pid ;;
                esac
            done
            """;

    private static @Nullable Process watchdog;

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        startOnce();
    }

    private static synchronized void startOnce() {
        String mark = System.getenv(VARIABLE);
        // A JVM that a test started inherits the variable, and must not kill its siblings.
        if (watchdog == null && mark != null && isStartedByMaven() && Files.exists(Path.of("/proc/self/environ"))) {
            watchdog = watch(mark);
        }
    }

    static boolean isStartedByMaven() {
        return System.getProperty("sun.java.command", "").contains("surefirebooter");
    }

    /** Starts a watchdog that kills the marked processes when its standard input is closed. */
    static Process watch(String mark) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", SCRIPT, VARIABLE + "=" + mark)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        shell.environment().remove(VARIABLE);
        try {
            return shell.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
