package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;

/** {@code COMMIT} and {@code ROLLBACK}. */
enum EndTransactionVerb implements Verb {
    COMMIT {
        @Override
        public String purpose() {
            return "applies the writes of the transaction atomically";
        }

        @Override
        public List<String> details() {
            return List.of(
                    "If data that the transaction has read have changed since BEGIN, COMMIT fails and writes nothing.",
                    "Run the whole transaction again, including its reads.");
        }

        @Override
        public Then run(Arguments arguments, Session session) throws IOException {
            arguments.none(this);
            boolean begun = session.transaction().isBegun();
            try {
                session.transaction().commit();
            } catch (IOException | RuntimeException e) {
                if (begun) {
                    session.lines().add(ROLLBACK.name()); // a saved session must end the transaction here too
                }
                throw e;
            }
            session.answers().say(session.answers().style().done("Committed"));
            return Then.CONTINUE;
        }
    },

    ROLLBACK {
        @Override
        public String purpose() {
            return "discards the writes of the transaction";
        }

        @Override
        public Then run(Arguments arguments, Session session) throws IOException {
            arguments.none(this);
            session.transaction().rollBack();
            session.answers().say(session.answers().style().done("Rolled back"));
            return Then.CONTINUE;
        }
    };

    @Override
    public String usage() {
        return name();
    }

    @Override
    public boolean isListed() {
        return false; // the line of BEGIN names both, so that HELP fits on a screen
    }
}
