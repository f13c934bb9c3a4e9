package kvstore.cli.shell;

import java.io.IOException;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.OutputClosedException;

/** The shell's read-eval-print loop. A failed line is reported, and execution continues with the next one. */
public final class Shell {
    private final Session session;
    private int worstStatus = ExitStatus.DONE;
    private long lineNumber;

    public Shell(Session session) {
        this.session = session;
    }

    /**
     * Runs all lines, or those up to {@code QUIT}. A transaction that is still open is rolled back, and is a failure.
     *
     * @return the highest exit status of any line; a missing key is not a failure
     */
    public int run(LineSource lines) throws IOException {
        try (ShellTransaction transaction = session.transaction()) {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                if (runLine(line) == Verb.Then.QUIT) {
                    break;
                }
                if (lines.mayWait()) {
                    session.answers().flush();
                }
                lines.setPrompt(transaction.prompt());
            }
            try {
                transaction.requireEnded();
            } catch (IllegalArgumentException e) {
                report(e);
            }
        } catch (OutputClosedException e) {
            // Without pipefail, the status is lost. Waiting for more input could block forever.
            if (!lines.mayWait() && lines.next() != null) {
                session.answers()
                        .warn("the output was closed, so the lines after line " + lineNumber + " were not run");
            }
            throw e;
        }
        session.answers().flush();
        return worstStatus;
    }

    /** Runs one line, and reports its failure. */
    Verb.Then runLine(byte[] line) throws IOException {
        lineNumber++;
        try {
            return Interpreter.run(line, session);
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            report(e);
            return Verb.Then.CONTINUE;
        }
    }

    private void report(Exception failure) throws IOException {
        worstStatus = Math.max(worstStatus, Failures.status(failure));
        session.answers().fail(Failures.message(failure), lineNumber);
    }
}
