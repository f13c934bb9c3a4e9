package kvstore.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.terminal.AtomicFile;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Suggestion;

/** {@code :save [--replace] <file>}. */
final class SaveVerb implements Verb {
    private static final String REPLACE = "--replace";

    @Override
    public String name() {
        return ":save";
    }

    @Override
    public String usage() {
        return ":save [--replace] <file>";
    }

    @Override
    public String purpose() {
        return "saves the lines of this session in a file, for :read";
    }

    @Override
    public List<String> details() {
        return List.of(
                "Saves the lines that succeeded, as they were typed.",
                "An existing file is only overwritten with " + REPLACE + ".");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return ExpectedTokens.FILE;
    }

    @Override
    public boolean isSaved() {
        return false;
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        String name = arguments.text();
        boolean replace = !name.isEmpty() && arguments.words().get(0).equals(REPLACE);
        if (replace) {
            name = arguments.afterFirstWord().text();
        } else if (name.startsWith("--")) {
            String option = arguments.words().get(0);
            throw new IllegalArgumentException("unknown option '" + option + "'"
                    + Suggestion.phrase(option, List.of(REPLACE)) + " (a file of that name is ./" + option + ")");
        }
        if (name.isEmpty()) {
            throw new IllegalArgumentException(":save needs the name of a file: " + usage());
        }
        Path file = (replace ? arguments.afterFirstWord() : arguments).path();
        session.lines().requireComplete();
        AtomicFile.requirePlace(file, replace, ":save " + REPLACE + " " + name);
        session.answers().flush(); // the target may be standard output itself
        AtomicFile.writePrivate(file, session.lines()::writeTo);
        session.answers().say(session.answers().style().saved(session.lines().count(), Escaping.visible(name)));
        return Then.CONTINUE;
    }
}
