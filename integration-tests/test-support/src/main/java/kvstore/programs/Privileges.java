package kvstore.programs;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.opentest4j.TestAbortedException;

/**
 * Skips tests that this machine forbids, as an unprivileged container forbids namespaces. The CI scripts list such
 * skips in their summary, but do not fail.
 */
public final class Privileges {
    private static final Pattern REFUSAL = Pattern.compile(
            "(?im)^.*(not permitted|permission denied|read-only file system|not supported|unknown filesystem type).*");

    private Privileges() {}

    /** Aborts a test whose skip has already been reported. */
    public static final class ForbiddenException extends TestAbortedException {
        private static final long serialVersionUID = 1L;

        private ForbiddenException(String reason) {
            super(reason);
        }
    }

    /**
     * Runs a probe, and skips the calling test if the kernel refuses it.
     *
     * @param test the subject of the report, such as "the test with systemd"
     * @throws IOException if the probe fails for another reason, such as a missing tool
     */
    public static void require(String test, String... probe) throws IOException {
        try {
            check(probe);
        } catch (ForbiddenException e) {
            System.out.println("FORBIDDEN: " + test + " was skipped on this machine: " + e.getMessage());
            throw e;
        }
    }

    static void check(String... probe) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(probe);
        builder.environment().put("LC_ALL", "C");
        ChildProcess result = ChildProcess.run(builder, ChildProcess.TIMEOUT);
        if (result.status() == 0) {
            return;
        }
        Matcher refusal = REFUSAL.matcher(result.output());
        if (refusal.find()) {
            throw new ForbiddenException(refusal.group());
        }
        throw new IOException(builder.command() + " failed with status " + result.status() + ": " + result.output());
    }
}
