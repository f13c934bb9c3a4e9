package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;

/**
 * A command definition: its {@code COMMAND} metadata and its implementation.
 *
 * @param arity the number of words, including the name; -2 means two or more
 * @param keys the positions of its keys
 */
record Command(String name, int arity, Set<String> flags, Keys keys, Preparation preparation) {
    /**
     * The positions of the keys among a command's words.
     *
     * @param last negative: counted from the end
     */
    record Keys(int first, int last, int step) {
        static final Keys NONE = new Keys(0, 0, 0);
        static final Keys FIRST = new Keys(1, 1, 1);
        static final Keys FIRST_TWO = new Keys(1, 2, 1);
        static final Keys ALL = new Keys(1, -1, 1);
        static final Keys EVERY_SECOND = new Keys(1, -1, 2);
    }

    /** Parses the words of a command. */
    interface Preparation {
        /**
         * Returns the action to execute.
         *
         * @throws CommandException if the arguments are invalid
         */
        Action prepare(List<ByteString> words, Session session);
    }

    static final String READS = "readonly";
    static final String WRITES = "write";

    /** Cannot be part of a transaction. */
    static final String ALONE = "no_multi";

    /** As {@link Preparation#prepare}. */
    Action prepare(List<ByteString> words, Session session) {
        Action action = preparation.prepare(words, session);
        return flags.contains(READS) && action instanceof Action.OnEntries read
                ? read.with(Action.Effect.NONE)
                : action;
    }

    void checkArity(int words) {
        if (arity > 0 ? words != arity : words < -arity) {
            throw CommandException.wrongNumberOfArguments(name);
        }
    }
}
