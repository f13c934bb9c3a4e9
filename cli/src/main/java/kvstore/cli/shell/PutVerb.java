package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.StoreTransaction;
import kvstore.cli.explain.ExplainedOperation;
import org.jspecify.annotations.Nullable;

/** {@code PUT <key> <value>}. */
final class PutVerb implements Verb {
    @Override
    public String name() {
        return "PUT";
    }

    @Override
    public List<String> aliases() {
        return List.of("SET");
    }

    @Override
    public String usage() {
        return "PUT <key> <value>";
    }

    @Override
    public String purpose() {
        return "sets the value of a key: the rest of the line, unchanged";
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return before.isEmpty() ? ExpectedTokens.KEY : ExpectedTokens.VALUE;
    }

    @Override
    public List<String> details() {
        return List.of(
                "The value begins after one space. Quotes, backslashes, JSON and further spaces are part of it.",
                "PUT user:1 {\"name\":\"Alice\",\"age\":30}",
                "Put a key in quotes if it has spaces or begins with a quote: PUT \"my key\" 1. Inside, \\\" is a quote,",
                "\\\\ a backslash, \\t a tab, \\n a line feed, and \\xNN a byte.");
    }

    @Override
    public @Nullable KeyOperation keyOperation(Arguments arguments) {
        return arguments.hasValue()
                ? new KeyOperation(KeyOperation.Kind.PUT, arguments.key(), arguments.value())
                : null;
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        if (!arguments.hasValue()) {
            throw new IllegalArgumentException("PUT needs a key and a value: " + usage());
        }
        Optional<StoreTransaction> transaction = session.transaction().current();
        if (transaction.isPresent()) {
            transaction.get().put(arguments.key(), arguments.value());
            session.answers().buffered();
            return Then.CONTINUE;
        }
        if (!session.isOn(Switch.EXPLAIN)) {
            session.storeForPut(this).put(arguments.key(), arguments.value());
            session.answers().say(session.answers().style().ok());
            return Then.CONTINUE;
        }
        ExplainedOperation told = ExplainedOperation.put(session.storeForPut(this), arguments.key(), arguments.value());
        session.answers().say(session.answers().style().ok());
        session.explain(told);
        return Then.CONTINUE;
    }
}
