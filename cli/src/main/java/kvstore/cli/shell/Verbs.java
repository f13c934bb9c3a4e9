package kvstore.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kvstore.cli.terminal.Suggestion;

/** The registry of verbs, in help order. */
final class Verbs {
    private static final List<Verb> ALL = List.of(
            new PutVerb(),
            new GetVerb(),
            new DeleteVerb(),
            new ScanVerb(),
            new MoreVerb(),
            new CountVerb(),
            new BeginVerb(),
            EndTransactionVerb.COMMIT,
            EndTransactionVerb.ROLLBACK,
            new ExplainVerb(),
            new StatsVerb(),
            new FlushVerb(),
            new CompactVerb(),
            new SyncVerb(),
            new CheckpointVerb(),
            new SwitchVerb(Switch.TIMER),
            new SwitchVerb(Switch.EXPLAIN),
            new SwitchVerb(Switch.HEX),
            new ReadVerb(),
            new SaveVerb(),
            new HelpVerb(),
            new QuitVerb());

    private Verbs() {}

    static List<Verb> all() {
        return ALL;
    }

    static Optional<Verb> find(String word) {
        String name = word.toUpperCase(Locale.ROOT);
        return ALL.stream()
                .filter(verb ->
                        verb.name().equalsIgnoreCase(name) || verb.aliases().contains(name))
                .findFirst();
    }

    /**
     * Looks up a verb by name or alias, ignoring case. The exception for an unknown word suggests the closest match.
     */
    static Verb named(String word) {
        return find(word)
                .orElseThrow(() -> new IllegalArgumentException("unknown command '" + word + "'" + advice(word)));
    }

    private static String advice(String word) {
        if (word.equalsIgnoreCase("compare")) { // the closest verb, COMPACT, would rewrite the store
            return "; to compare engines, run 'kv compare' outside the shell";
        }
        return Suggestion.nearest(word, namesAndAliases())
                .map(best -> "; did you mean " + best + "?")
                .orElse("; HELP lists all");
    }

    static List<String> names() {
        return ALL.stream().map(Verb::name).toList();
    }

    /** Returns what may follow the given words of a line, for completion. */
    static ExpectedTokens expected(List<String> before) {
        if (before.isEmpty()) {
            return ExpectedTokens.oneOf(names());
        }
        return find(before.get(0))
                .map(verb -> verb.expected(before.subList(1, before.size())))
                .orElse(ExpectedTokens.NOTHING);
    }

    static List<String> namesAndAliases() {
        List<String> names = new ArrayList<>();
        for (Verb verb : ALL) {
            names.add(verb.name());
            names.addAll(verb.aliases());
        }
        return names;
    }
}
