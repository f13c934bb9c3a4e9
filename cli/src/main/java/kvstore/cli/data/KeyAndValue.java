package kvstore.cli.data;

import java.io.IOException;
import java.util.List;
import kvstore.Limits;
import kvstore.cli.command.CommandContext;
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
        byte[] value = readsInput
                ? context.environment().in().readNBytes(Limits.MAX_VALUE_BYTES + 1)
                : CommandContext.bytes(words.getLast());
        Limits.checkValue(value);
        return value;
    }
}
