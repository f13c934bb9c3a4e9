package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import kvstore.Limits;

/** {@code BEGIN}. */
final class BeginVerb implements Verb {
    static final String NAME = "BEGIN";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String usage() {
        return NAME;
    }

    @Override
    public String purpose() {
        return "starts a transaction, which COMMIT or ROLLBACK ends";
    }

    @Override
    public List<String> details() {
        return List.of(
                "GET, SCAN and COUNT then read a snapshot and the transaction's own writes. PUT and DELETE are buffered",
                "until COMMIT. A transaction lasts at most " + ShellTransaction.TIMEOUT.toMinutes() + " minutes, and",
                "reads at most " + Limits.MAX_TRANSACTION_READS + " entries. In a script, any error aborts it.");
    }

    @Override
    public boolean isSaved() {
        return false; // recorded below, also if it fails and leaves an aborted transaction
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        session.transaction().enter();
        try {
            arguments.none(this);
            session.transaction().start();
        } catch (IOException | RuntimeException e) {
            if (session.seesErrorsAtOnce()) {
                session.transaction().rollBack();
            }
            throw e;
        } finally {
            if (session.transaction().isBegun()) {
                session.lines().add(NAME);
            }
        }
        session.answers().say(session.answers().style().hint("Transaction started"));
        return Then.CONTINUE;
    }
}
