package kvstore.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the global options that a command uses, or validates with a message of its own. The parser accepts every
 * global option for every command, so {@code kv} derives its warnings and usage errors from this declaration.
 *
 * <p>Every command and subcommand needs one. An undeclared option causes a warning instead of an error, because
 * a script may pass the same options to every command. Only an undeclared {@code --mine} is always an error.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Uses {
    /** The options that the command uses. */
    FlagGroup[] value();

    /** Further options that apply only without a server. */
    FlagGroup[] local() default {};

    /** Further options that apply only with a server. */
    FlagGroup[] connected() default {};

    /** The meaning of {@code --connect}. Read from the top-level command, for all of its subcommands. */
    Connect connect() default Connect.BY_FLAG_OR_VARIABLE;

    /** The options that are usage errors without {@code --connect}, also for subcommands. */
    Rejected[] rejects() default {};

    /** How a command selects a server. */
    enum Connect {
        /** {@code --connect} or KV_CONNECT replaces the local store. The flag excludes {@link FlagGroup#SETTINGS}. */
        BY_FLAG_OR_VARIABLE,
        /** Like {@link #BY_FLAG_OR_VARIABLE}, but KV_CONNECT is ignored. */
        BY_FLAG,
        /** {@code --connect} adds one server or cluster to the command's local stores. KV_CONNECT is ignored. */
        BESIDE_LOCAL_STORES,
        /** The command only runs locally, and rejects {@code --connect}. */
        NEVER
    }

    /** Options that a command rejects. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({})
    @interface Rejected {
        FlagGroup[] flags();

        /** The end of the error message: the reason, or an alternative. */
        String advice();
    }
}
