package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import kvstore.Cursor;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.terminal.Suggestion;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** {@code SCAN [prefix] [LIMIT n]}. */
final class ScanVerb implements Verb {
    @Override
    public String name() {
        return "SCAN";
    }

    @Override
    public String usage() {
        return ScanRequest.USAGE;
    }

    @Override
    public String purpose() {
        return "shows entries in key order: key, tab, value";
    }

    @Override
    public List<String> details() {
        return List.of(
                "Shows the keys with the prefix, or those from one key on, up to but not including another one.",
                "Without LIMIT, a prompt shows one page, and MORE the next one. A pipe gets all entries.",
                "A prompt shows keys as you type them, in quotes if necessary. In values a backslash is written \\\\, a tab \\t,",
                "a line feed \\n, a carriage return \\r; a pipe gets the same format as from kv scan.",
                "Put a prefix in quotes if it is FROM, TO, LIMIT or REVERSE. A * in it has no special meaning.");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        String last = before.isEmpty() ? "" : before.getLast().toUpperCase(Locale.ROOT);
        if (last.equals("LIMIT")) {
            return ExpectedTokens.NOTHING;
        }
        if (last.equals("FROM") || last.equals("TO")) {
            return ExpectedTokens.KEY;
        }
        List<String> used =
                before.stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
        List<String> left =
                ScanRequest.WORDS.stream().filter(word -> !used.contains(word)).toList();
        return before.isEmpty() ? ExpectedTokens.keyOrOneOf(left) : ExpectedTokens.oneOf(left);
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        show(ScanRequest.of(arguments), session);
        return Then.CONTINUE;
    }

    /** Prints entries up to the requested limit, or one page if there is no limit. */
    static void show(ScanRequest request, Session session) throws IOException {
        @Nullable Trace trace = session.trace();
        boolean hex = session.isOn(Switch.HEX);
        ScanPage page = request.limit().isPresent() ? ScanPage.ENDLESS : session.page();
        long limit = request.limit().orElse(Long.MAX_VALUE);
        long shown = 0;
        boolean cut = false;
        session.leaveNothing();
        try (Cursor cursor = session.scan(request.range(), reader -> request.open(reader, trace))) {
            long room = page.rows();
            while (shown < limit && room > 0 && cursor.next()) {
                room -= session.answers().entry(cursor.key(), cursor.value(), hex, page);
                shown++;
                if (shown == limit || room <= 0) {
                    ScanRequest rest = request.after(cursor.key());
                    cut = shown < limit && cursor.next();
                    if (cut || shown == limit) {
                        session.leaveOff(rest, cut);
                    }
                }
            }
        }
        if (cut) {
            session.answers().remark(List.of(session.answers().style().more(shown)));
        }
        if (shown == 0 && limit > 0) {
            session.answers()
                    .remark(Suggestion.withoutStar(request.range()).stream().toList());
        }
        if (trace != null) {
            session.explain(ExplainedOperation.scanned(request.range(), request.reverse(), shown, trace));
        }
    }
}
