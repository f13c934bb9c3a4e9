package kvstore.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Redirects the output of tests to {@code target/test-output}, and prints it only for a test that fails. Many passing
 * tests provoke warnings and stack traces on purpose. Active only under Maven, if {@code kvstore.quiet} is true.
 */
public final class QuietOutput implements TestExecutionListener {
    /** One per JVM, and never closed, because log handlers keep the stream that they first saw. */
    private static @Nullable OutputLog log;

    private final Map<TestIdentifier, Long> starts = new ConcurrentHashMap<>();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (Boolean.getBoolean("kvstore.quiet") && OrphanReaper.isStartedByMaven()) {
            redirectOnce();
        }
    }

    private static synchronized void redirectOnce() {
        if (log == null) {
            log = new OutputLog(
                    Path.of("target", "test-output", ProcessHandle.current().pid() + ".log"), System.out);
            System.setOut(new PrintStream(log, true, UTF_8));
            System.setErr(System.out);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (log != null) {
            if (test.getSource().orElse(null) instanceof ClassSource type) {
                System.out.println("Running " + type.getClassName());
            }
            starts.put(test, log.position());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Long start = starts.remove(test);
        if (log != null && start != null && result.getStatus() == TestExecutionResult.Status.FAILED) {
            log.printSince(start, test.getLegacyReportingName());
        }
    }
}
