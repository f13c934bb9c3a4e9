package kvstore.cli.shell;

import java.io.IOException;

/** {@code FLUSH}. */
final class FlushVerb implements Verb {
    @Override
    public String name() {
        return "FLUSH";
    }

    @Override
    public String usage() {
        return "FLUSH";
    }

    @Override
    public String purpose() {
        return "writes the data in memory to table files";
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        arguments.none(this);
        session.store(this).flush();
        session.answers().say(session.answers().style().ok());
        return Then.CONTINUE;
    }
}
