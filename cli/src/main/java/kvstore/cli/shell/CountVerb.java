package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.cli.terminal.Suggestion;

/** {@code COUNT [prefix]}. */
final class CountVerb implements Verb {
    @Override
    public String name() {
        return "COUNT";
    }

    @Override
    public String usage() {
        return "COUNT [prefix]";
    }

    @Override
    public String purpose() {
        return "counts the entries, or those with a prefix";
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return before.isEmpty() ? ExpectedTokens.KEY : ExpectedTokens.NOTHING;
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        KeyRange range = arguments.text().isEmpty() ? KeyRange.all() : KeyRange.prefix(arguments.onlyKey(this));
        long count = 0;
        try (Cursor cursor = session.scan(range, reader -> reader.scan(range))) {
            while (cursor.next()) {
                count++;
            }
        }
        session.answers().say(session.answers().style().count(count));
        if (count == 0) {
            session.answers().remark(Suggestion.withoutStar(range).stream().toList());
        }
        return Then.CONTINUE;
    }
}
