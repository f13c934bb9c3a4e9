package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import kvstore.cli.stats.LevelTable;
import kvstore.cli.stats.StatsJson;
import kvstore.cli.stats.StatsText;

/** {@code STATS [ALL|LEVELS|JSON]}. */
final class StatsVerb implements Verb {
    @Override
    public String name() {
        return "STATS";
    }

    @Override
    public String usage() {
        return "STATS [ALL|LEVELS|JSON]";
    }

    @Override
    public String purpose() {
        return "shows the engine's statistics";
    }

    @Override
    public List<String> details() {
        return List.of(
                "STATS ALL: every metric with its unit. STATS LEVELS: a table of flushes and compactions,",
                "with a row for each level (engine leveled). STATS JSON: every metric, for programs.",
                "Counters start at 0 when the store is opened. A dash means not measured.");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return before.isEmpty() ? ExpectedTokens.oneOf(List.of("ALL", "LEVELS", "JSON")) : ExpectedTokens.NOTHING;
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        String what = arguments.text();
        if (what.equalsIgnoreCase("LEVELS")) {
            for (String line : LevelTable.of(session.stats())) {
                session.answers().say(line);
            }
            return Then.CONTINUE;
        }
        if (what.equalsIgnoreCase("JSON")) {
            session.answers().say(StatsJson.of(session.stats()));
            return Then.CONTINUE;
        }
        boolean all = what.equalsIgnoreCase("ALL");
        if (!all && !what.isEmpty()) {
            throw new IllegalArgumentException("STATS takes no argument, or ALL, LEVELS or JSON: " + usage());
        }
        session.answers().say(session.answers().style().statistics());
        for (String line : all ? StatsText.all(session.stats()) : StatsText.main(session.stats())) {
            session.answers().say("  " + line);
        }
        return Then.CONTINUE;
    }
}
