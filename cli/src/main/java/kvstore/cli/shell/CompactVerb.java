package kvstore.cli.shell;

import java.io.IOException;
import kvstore.KeyRange;
import kvstore.cli.terminal.Failures;

/** {@code COMPACT}. */
final class CompactVerb implements Verb {
    @Override
    public String name() {
        return "COMPACT";
    }

    @Override
    public String usage() {
        return "COMPACT";
    }

    @Override
    public String purpose() {
        return "merges all tables (engine leveled)";
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        arguments.none(this);
        try {
            session.store(this).compact(KeyRange.all());
        } catch (UnsupportedOperationException e) {
            if (Failures.isStub(e)) {
                throw e;
            }
            throw new IllegalArgumentException("this engine does not compact; week3 and leveled do", e);
        }
        session.answers().say(session.answers().style().ok());
        return Then.CONTINUE;
    }
}
