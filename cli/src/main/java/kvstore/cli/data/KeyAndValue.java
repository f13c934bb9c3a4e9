package kvstore.cli.data;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import kvstore.Limits;
import kvstore.cli.command.CommandContext;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.StandardInput;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The key and value arguments of a command, which {@link KeyValueSplitter} must wrap. */
public final class KeyAndValue {
    static final String STDIN = "--stdin";

    @Parameters(
            arity = "0..*",
            paramLabel = "KEY VALUE",
            description = "The key and its value; - reads the value from standard input, except after --.")
    List<String> words = List.of();

    @Option(names = STDIN, description = "Read the value from standard input, like -.")
    boolean readsInput;

    /**
     * Returns the key, after checking the number of arguments.
     *
     * @param command the command's name, for error messages
     */
    public byte[] key(String command) {
        int count = words.size() + (readsInput ? 1 : 0);
        if (count < 2) {
            throw new IllegalArgumentException(
                    command + " takes a key and a value: kv " + command + " KEY VALUE, or kv " + command
                            + " KEY - to read the value from a pipe" + KeyValueSplitter.DASHES_HINT);
        }
        if (count > 2) {
            throw new IllegalArgumentException(command + " takes one key and one value, but got " + count
                    + " words; quote the value, as in kv " + command + " KEY 'a value', or pipe it: … | kv " + command
                    + " KEY -");
        }
        byte[] key = CommandContext.bytes(words.getFirst());
        Limits.checkKey(key);
        return key;
    }

    /** Returns the value. Call it once, after {@link #key}. One byte beyond the limit is enough to reject the input. */
    public byte[] readValue(CommandContext context) throws IOException {
        if (!readsInput && words.getLast().equals("-")) {
            checkInputIsNotMeant(context);
        }
        byte[] value = readsInput
                ? context.environment().in().readNBytes(Limits.MAX_VALUE_BYTES + 1)
                : CommandContext.bytes(words.getLast());
        Limits.checkValue(value);
        return value;
    }

    /**
     * A dash after {@code --} is a value, but the caller may expect it to read the input. A file that a loop reads is past
     * its start. A pipe does not show whom it is meant for, so it gets only a note.
     */
    private static void checkInputIsNotMeant(CommandContext context) throws IOException {
        Environment environment = context.environment();
        if (environment.in() instanceof StandardInput input && input.isUnreadFile()) {
            throw new IllegalArgumentException(
                    "after --, a dash is a value, but standard input is an unread file, so"
                            + " nothing was stored; --stdin in place of the dash, before --, stores the file, and < /dev/null the dash");
        }
        if (!environment.terminals().in() && hasWaitingBytes(environment.in())) {
            context.note("kv: the value is '-', because it follows --; to store standard input, use --stdin -- KEY");
        }
    }

    private static boolean hasWaitingBytes(InputStream in) {
        try {
            return in.available() > 0;
        } catch (IOException e) {
            return false; // the input is closed, and the command does not need it
        }
    }
}
