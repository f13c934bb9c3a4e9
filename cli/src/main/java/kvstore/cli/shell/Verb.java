package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command of the shell. A line begins with its name or an alias, in any case. */
interface Verb {
    /** What the shell does after a verb. */
    enum Then {
        CONTINUE,
        QUIT
    }

    /** Returns the canonical name: upper case, or lower case after a colon. */
    String name();

    /** Returns the alternative names. */
    default List<String> aliases() {
        return List.of();
    }

    /** Returns the syntax, such as {@code GET <key>}. */
    String usage();

    /** Returns a short description without a full stop. */
    String purpose();

    /** Returns additional help text, in full sentences. */
    default List<String> details() {
        return List.of();
    }

    /** Returns what may follow the given arguments, for completion. */
    default ExpectedTokens expected(List<String> before) {
        return ExpectedTokens.NOTHING;
    }

    /** Returns whether the verb has a line of its own in {@code HELP}. */
    default boolean isListed() {
        return true;
    }

    /** Returns whether {@code :save} records lines with this verb. */
    default boolean isSaved() {
        return true;
    }

    /**
     * Returns what {@link #run} would do outside a transaction, if that is a single read or write of a key.
     *
     * @throws IllegalArgumentException if the arguments are invalid
     */
    default @Nullable KeyOperation keyOperation(Arguments arguments) {
        return null;
    }

    /**
     * Executes the verb and prints its result.
     *
     * @throws IllegalArgumentException if the arguments are invalid; the message explains the correct usage
     */
    Then run(Arguments arguments, Session session) throws IOException;
}
