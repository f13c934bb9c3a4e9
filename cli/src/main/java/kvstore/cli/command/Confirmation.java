package kvstore.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import kvstore.cli.terminal.Environment.Terminals;
import picocli.CommandLine.Option;

/** Confirmation prompt for irreversible operations. Prompts only on a terminal, so scripts never block. */
public final class Confirmation {
    /** The prompt that follows the warning. */
    public static final String QUESTION = "Continue? [y/N] ";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation before an irreversible action.")
    boolean yes;

    /**
     * Returns whether the command may proceed, prompting the user if necessary.
     *
     * @param consequence a sentence that describes the irreversible effect
     */
    public boolean isGiven(CommandContext context, String consequence) throws IOException {
        Terminals terminals = context.environment().terminals();
        context.noteDone(warning(consequence));
        if (yes || !terminals.in() || !terminals.err()) {
            return true;
        }
        context.environment().err().print(QUESTION);
        context.environment().err().flush();
        boolean agreed = isYes(readLine(context.environment().in()));
        if (!agreed) {
            context.note("kv: nothing was changed");
        }
        return agreed;
    }

    /** For a command that needs no confirmation, but whose scripts may pass the option. */
    public static final class NotNeeded {
        @Option(
                names = {"-y", "--yes"},
                hidden = true)
        boolean yes;
    }

    /** Returns the warning that precedes the question. */
    public static String warning(String consequence) {
        return consequence + ". This cannot be undone.";
    }

    /** Returns whether a response to the question means yes. */
    public static boolean isYes(String response) {
        return response.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.toString();
    }
}
