package kvstore.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CheckpointMode;
import kvstore.cli.terminal.RootAccess;
import kvstore.cli.terminal.Suggestion;

/** {@code CHECKPOINT [--link] <directory>}. */
final class CheckpointVerb implements Verb {
    private static final String LINK = "--link";

    @Override
    public String name() {
        return "CHECKPOINT";
    }

    @Override
    public String usage() {
        return "CHECKPOINT [--link] <directory>";
    }

    @Override
    public String purpose() {
        return "copies the store into another directory";
    }

    @Override
    public List<String> details() {
        return List.of(
                "The directory must be new or empty. With " + LINK
                        + ", the copy shares its tables with the store, by hard links.",
                "This is fast and takes no space. But corrupting or overwriting a shared file affects both stores.");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return ExpectedTokens.FILE;
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        String directory = arguments.text();
        boolean link = !directory.isEmpty() && arguments.words().get(0).equals(LINK);
        if (link) {
            directory = arguments.afterFirstWord().text();
        } else if (directory.startsWith("--")) {
            String option = arguments.words().get(0);
            throw new IllegalArgumentException(
                    "unknown option '" + option + "'" + Suggestion.phrase(option, List.of(LINK)));
        }
        if (directory.isEmpty()) {
            throw new IllegalArgumentException("CHECKPOINT needs a new or empty directory: " + usage());
        }
        Path target = (link ? arguments.afterFirstWord() : arguments).path();
        RootAccess.checkData(target);
        session.store(this).checkpoint(target, link ? CheckpointMode.HARD_LINK : CheckpointMode.COPY);
        session.answers().say(session.answers().style().ok());
        return Then.CONTINUE;
    }
}
