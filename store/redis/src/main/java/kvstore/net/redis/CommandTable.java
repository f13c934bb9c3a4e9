package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All commands by their names. */
final class CommandTable {
    /** Redis quotes this much of an unknown command. */
    private static final int QUOTED_CHARACTERS = 128;

    private final Map<String, Command> commands = new TreeMap<>();

    /** Lowercase and uppercase names, so that the usual lookups need no string conversion. */
    private final Map<ByteString, Command> spelled = new HashMap<>();

    void add(Collection<Command> more) {
        for (Command command : more) {
            commands.put(command.name(), command);
            spelled.put(ByteString.copyFromUtf8(command.name()), command);
            spelled.put(ByteString.copyFromUtf8(command.name().toUpperCase(Locale.ROOT)), command);
        }
    }

    Collection<Command> all() {
        return commands.values();
    }

    Optional<Command> named(ByteString name) {
        Command command = spelled.get(name);
        return Optional.ofNullable(command == null ? commands.get(CommandArguments.lower(name)) : command);
    }

    /**
     * Looks up a command and checks its arity.
     *
     * @throws CommandException if the command is unknown or has the wrong number of arguments
     */
    Command find(List<ByteString> words) {
        Command command = named(words.get(0)).orElseThrow(() -> unknown(words));
        command.checkArity(words.size());
        return command;
    }

    private static CommandException unknown(List<ByteString> words) {
        StringBuilder arguments = new StringBuilder();
        for (int i = 1; i < words.size() && arguments.length() < QUOTED_CHARACTERS; i++) {
            String quoted = quoted(words.get(i), QUOTED_CHARACTERS - arguments.length());
            arguments.append('\'').append(quoted).append("' ");
        }
        return new CommandException("ERR unknown command '" + quoted(words.get(0), QUOTED_CHARACTERS)
                + "', with args beginning with: " + arguments);
    }

    /** Truncates a word to a maximum length and at its first NUL byte, as C's printf does. */
    static String quoted(ByteString word, int most) {
        String text = word.substring(0, Math.min(most, word.size())).toString(ISO_8859_1);
        int end = text.indexOf(0);
        return end < 0 ? text : text.substring(0, end);
    }
}
