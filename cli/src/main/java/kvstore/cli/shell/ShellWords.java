package kvstore.cli.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The shell's verbs, for code outside of the shell. */
public final class ShellWords {
    private ShellWords() {}

    /** Resolves a name or alias, ignoring case, to the verb's canonical name. */
    public static Optional<String> verb(String word) {
        return Verbs.find(word).map(Verb::name);
    }

    /** All names and aliases, in lower case like commands. */
    public static List<String> all() {
        return Verbs.namesAndAliases().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Runs one line, which must not leave a transaction open. Reporting errors is left to the caller. */
    public static void run(String line, Session session) throws IOException {
        try (ShellTransaction transaction = session.transaction()) {
            Interpreter.run(line.getBytes(StandardCharsets.UTF_8), session);
            session.answers().flush();
            transaction.requireEnded();
        }
    }
}
