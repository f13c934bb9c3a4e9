package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.redis.Command.Keys;
import kvstore.net.v1.Found;

/**
 * {@code RENAME}, {@code RENAMENX} and {@code COPY}, which store a value and its TTL under another key. Each is one
 * write, conditional on the source's version and deadline.
 */
final class CopyCommands {
    private CopyCommands() {}

    static List<Command> all() {
        return List.of(
                new Command(
                        "rename", 3, Set.of(Command.WRITES), Keys.FIRST_TWO, (words, session) -> rename(words, true)),
                new Command(
                        "renamenx",
                        3,
                        Set.of(Command.WRITES, "fast"),
                        Keys.FIRST_TWO,
                        (words, session) -> rename(words, false)),
                new Command(
                        "copy",
                        -3,
                        Set.of(Command.WRITES, "denyoom"),
                        Keys.FIRST_TWO,
                        (words, session) -> copy(words)));
    }

    private static Action rename(List<ByteString> words, boolean replace) {
        ByteString source = words.get(1);
        ByteString target = words.get(2);
        return action(source, target, replace, draft -> {
            Found entry = draft.get(source);
            if (!entry.hasValue()) {
                throw new CommandException("ERR no such key");
            }
            if (!replace && draft.get(target).hasValue()) {
                return Answer.ZERO;
            }
            if (!source.equals(target)) {
                draft.copy(source, target);
                draft.delete(source);
            }
            return replace ? Answer.OK : Answer.ONE;
        });
    }

    private static Action copy(List<ByteString> words) {
        ByteString source = words.get(1);
        ByteString target = words.get(2);
        boolean replace = parseCopyOptions(words.subList(3, words.size()));
        if (source.equals(target)) {
            throw new CommandException("ERR source and destination objects are the same");
        }
        return action(source, target, replace, draft -> {
            Found entry = draft.get(source);
            if (!entry.hasValue() || (!replace && draft.get(target).hasValue())) {
                return Answer.ZERO;
            }
            draft.copy(source, target);
            return Answer.ONE;
        });
    }

    /** Validates the options, and returns whether {@code REPLACE} is among them. */
    private static boolean parseCopyOptions(List<ByteString> options) {
        boolean replace = false;
        for (Iterator<ByteString> rest = options.iterator(); rest.hasNext(); ) {
            String option = CommandArguments.lower(rest.next());
            if (option.equals("replace")) {
                replace = true;
            } else if (option.equals("db") && rest.hasNext()) {
                CommandArguments.checkDatabase(rest.next());
            } else {
                throw CommandException.syntax();
            }
        }
        return replace;
    }

    /** Builds the action. The target key is read only if the outcome depends on whether it exists. */
    private static Action action(
            ByteString source, ByteString target, boolean replace, Function<WriteBuffer, Answer> decide) {
        return replace ? Action.on(source, decide) : new OnEntries(List.of(source), List.of(target), decide);
    }
}
