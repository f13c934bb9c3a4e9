package kvstore.cli.shell;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.OutputClosedException;
import org.jspecify.annotations.Nullable;

/** The shell's read-eval-print loop. A failed line is reported, and execution continues with the next one. */
public final class Shell {
    private final Session session;
    private final @Nullable LineBatch batch;
    private int worstStatus = ExitStatus.DONE;
    private long linesRead;

    /** The last line that was run. */
    private long lineNumber;

    public Shell(Session session) {
        this(session, null);
    }

    /** @param remote the session's store, if lines may share requests to it; see {@link LineBatch} */
    Shell(Session session, @Nullable KeyValueStore remote) {
        this.session = session;
        this.batch = remote == null ? null : new LineBatch(remote);
    }

    /**
     * Runs all lines, or those up to {@code QUIT}. A transaction that is still open is rolled back, and is a failure.
     *
     * @return the highest exit status of any line; a missing key is not a failure
     */
    public int run(LineSource lines) throws IOException {
        try (ShellTransaction transaction = session.transaction()) {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                linesRead++;
                if (!defer(line) && runLine(line) == Verb.Then.QUIT) {
                    break;
                }
                if (lines.mayWait()) {
                    runBatch();
                    session.answers().flush();
                }
                lines.setPrompt(transaction.prompt());
            }
            runBatch();
            try {
                transaction.requireEnded();
            } catch (IllegalArgumentException e) {
                report(e, lineNumber);
            }
        } catch (OutputClosedException e) {
            // Without pipefail, the status is lost. Waiting for more input could block forever.
            if (linesRead > lineNumber || lines.hasUnreadInput()) {
                session.answers()
                        .warn("the output was closed, so the lines after line " + lineNumber + " were not run");
            }
            throw e;
        }
        session.answers().flush();
        return worstStatus;
    }

    /** Adds a line to a batch if possible. Otherwise runs the earlier lines, and returns {@code false}. */
    private boolean defer(byte[] line) throws IOException {
        if (batch == null) {
            return false;
        }
        KeyOperation operation = Interpreter.keyOperation(line, session);
        if (operation != null && batch.tryAdd(line, operation)) {
            return true;
        }
        runBatch();
        return operation != null && batch.tryAdd(line, operation);
    }

    private void runBatch() throws IOException {
        if (batch == null) {
            return;
        }
        long before = lineNumber;
        if (batch.savesRoundTrips() && batch.isRead()) {
            read(batch);
        } else if (batch.savesRoundTrips()) {
            write(batch);
        }
        for (byte[] line :
                batch.lines().subList((int) (lineNumber - before), batch.lines().size())) {
            var _ = runLine(line);
        }
        batch.clear();
    }

    private void read(LineBatch reads) throws IOException {
        try {
            reads.read((index, value) -> {
                GetVerb.show(value, session);
                session.lines().add(reads.lines().get(index));
                lineNumber++;
            });
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException | RuntimeException _) {
            // The remaining lines run separately, and each reports its own failure.
        }
    }

    private void write(LineBatch writes) throws IOException {
        long first = lineNumber + 1;
        try {
            if (!writes.tryWrite()) {
                return;
            }
        } catch (IOException | RuntimeException e) {
            lineNumber += writes.lines().size();
            for (long number = first; number <= lineNumber; number++) {
                report(e, number);
            }
            return;
        }
        lineNumber += writes.lines().size();
        ShellOutput answers = session.answers();
        for (int i = 0; i < writes.lines().size(); i++) {
            boolean isPut = writes.operations().get(i).kind() == KeyOperation.Kind.PUT;
            try {
                answers.say(isPut ? answers.style().ok() : answers.style().deleted());
                session.lines().add(writes.lines().get(i));
            } catch (OutputClosedException e) {
                throw e;
            } catch (IOException e) {
                report(e, first + i);
            }
        }
    }

    /** Runs one line, and reports its failure. */
    Verb.Then runLine(byte[] line) throws IOException {
        lineNumber++;
        try {
            return Interpreter.run(line, session);
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            report(e, lineNumber);
            return Verb.Then.CONTINUE;
        }
    }

    private void report(Exception failure, long line) throws IOException {
        worstStatus = Math.max(worstStatus, Failures.status(failure));
        session.answers().fail(Failures.message(failure), line);
    }
}
