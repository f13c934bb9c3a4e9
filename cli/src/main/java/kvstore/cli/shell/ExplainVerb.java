package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import kvstore.Limits;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.explain.StepTable;
import kvstore.cli.terminal.Suggestion;

/** {@code EXPLAIN GET|SCAN|PUT|DELETE …}. */
final class ExplainVerb implements Verb {
    private static final long LIMIT = 1000;
    private static final List<String> EXPLAINED = List.of("GET", "PUT", "DELETE", "SCAN");

    @Override
    public String name() {
        return "EXPLAIN";
    }

    @Override
    public String usage() {
        return "EXPLAIN GET <key> | PUT <key> <value> | DELETE <key> | SCAN …";
    }

    @Override
    public String purpose() {
        return "explains a GET, PUT, DELETE or SCAN, step by step";
    }

    @Override
    public List<String> details() {
        return List.of(
                "Executes the operation. Times are in microseconds; the first operations of a session are slow. Without",
                "LIMIT, a scan ends after " + LIMIT + " entries. :explain on explains every operation.");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return before.isEmpty() || !EXPLAINED.contains(before.get(0).toUpperCase(Locale.ROOT))
                ? ExpectedTokens.oneOf(before.isEmpty() ? EXPLAINED : List.of())
                : Verbs.expected(before);
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        for (String line : StepTable.of(explained(arguments, session))) {
            session.answers().say(line);
        }
        return Then.CONTINUE;
    }

    private ExplainedOperation explained(Arguments arguments, Session session) throws IOException {
        String verb = arguments.words().isEmpty() ? "" : arguments.words().get(0);
        Arguments rest = arguments.afterFirstWord();
        return switch (verb.toUpperCase(Locale.ROOT)) {
            case "GET" -> ExplainedOperation.get(session.store(this), rest.onlyKey(this));
            case "DELETE", "DEL" -> ExplainedOperation.delete(session.store(this), rest.onlyKey(this));
            case "PUT", "SET" -> {
                PutOptions.reject(verb, rest);
                yield put(rest, session);
            }
            case "SCAN" -> {
                ScanRequest scan = ScanRequest.of(rest);
                long limit = scan.limit().orElse(LIMIT);
                yield ExplainedOperation.scan(session.store(this), scan.range(), scan.reverse(), limit);
            }
            default ->
                throw new IllegalArgumentException(
                        "EXPLAIN must be followed by GET, PUT, DELETE or SCAN" + Suggestion.phrase(verb, EXPLAINED));
        };
    }

    private ExplainedOperation put(Arguments rest, Session session) throws IOException {
        if (!rest.hasValue()) {
            throw new IllegalArgumentException("EXPLAIN PUT needs a key and a value: " + usage());
        }
        Limits.checkKey(rest.key());
        return ExplainedOperation.put(session.storeForPut(this), rest.key(), rest.value());
    }
}
