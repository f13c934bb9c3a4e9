package kvstore.cli.data;

import java.util.List;
import kvstore.cli.command.CommandContext;

/** Parses the single key argument of a command. */
public final class SingleKeyParser {
    private SingleKeyParser() {}

    public static byte[] of(String command, List<String> words) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException(
                    command + " needs a key: " + "kv " + command + " KEY" + KeyValueSplitter.DASHES_HINT);
        }
        if (words.size() > 1) {
            throw new IllegalArgumentException(command + " takes one key, but got " + words.size()
                    + " words; quote a key with spaces: kv " + command + " 'a key'");
        }
        return CommandContext.bytes(words.get(0));
    }
}
