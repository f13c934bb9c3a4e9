package kvstore.suite;

import kvstore.programs.Privileges;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints a {@code SKIPPED:} line for each disabled or aborted test of a suite, unless {@code .ci/suites} allows the
 * skip. The CI scripts fail on such a line. A test that omits only some of its checks prints the line itself.
 * {@link Privileges} reports the tests that the machine forbids.
 */
public final class SkipReporter implements TestExecutionListener {
    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (Suites.selected().isEmpty()) {
            return;
        }
        String name = test.getLegacyReportingName();
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            TestId id = TestId.of(method.getJavaClass()).method(method.getMethodName());
            if (Suites.read().maySkip(id)) {
                return;
            }
            name = id.name();
        }
        System.out.println("SKIPPED: " + name + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED
                && !(result.getThrowable().orElse(null) instanceof Privileges.ForbiddenException)) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        }
    }
}
