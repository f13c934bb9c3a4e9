package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Turns commands into actions. Between {@code MULTI} and {@code EXEC}, most commands are only queued. */
final class Interpreter {
    private static final Set<String> AT_ONCE = Set.of("exec", "discard", "multi", "watch", "quit", "reset");

    /** Commands that need no authentication, and may change the identity used for later commands. */
    private static final Set<String> LOGINS = Set.of("auth", "hello", "reset", "quit");

    /**
     * Limits logins, because unauthenticated clients can send them, and their arguments are copied into the reply and
     * the log.
     */
    private static final int MAX_LOGIN_BYTES = 16 << 10;

    /** Words that indicate an HTTP request, possibly a cross-protocol attack from a web page. */
    private static final Set<String> HTTP = Set.of("post", "host:");

    /** The unsupported commands that load or run Lua scripts. */
    private static final Set<String> SCRIPTS =
            Set.of("eval", "evalsha", "eval_ro", "evalsha_ro", "script", "fcall", "fcall_ro", "function");

    /**
     * Libraries hide an ordinary error: django-redis falls back to a read and a write that lose increments, and phpredis
     * returns false. {@code NOAUTH} is the one prefix for which both throw without retrying. Closing the connection
     * would give no reason, and clients that reconnect would send the script again.
     */
    private static final Answer NO_SCRIPTS = Answer.error("NOAUTH this server does not run Lua scripts, for any user;"
            + " see docs/program/redis.md for libraries that need none");

    private final CommandTable table;

    Interpreter(CommandTable table) {
        this.table = table;
    }

    /** Whether a command must not be batched with adjacent commands. */
    boolean isAlone(List<ByteString> words) {
        return table.named(words.get(0))
                .filter(command -> command.flags().contains(Command.ALONE) || LOGINS.contains(command.name()))
                .isPresent();
    }

    /** Never throws: an invalid command becomes an action that replies with an error. */
    Action action(List<ByteString> words, Session session) {
        Command command;
        Transaction transaction = session.transaction();
        try {
            command = table.find(words);
            if (!LOGINS.contains(command.name())) {
                session.access().check();
            } else if (session.access().isChecked() && CommandDecoder.bytes(words) > MAX_LOGIN_BYTES) {
                throw new CommandException("ERR a login has at most " + MAX_LOGIN_BYTES + " bytes");
            }
            if (transaction != null && !AT_ONCE.contains(command.name())) {
                checkAllowedInTransaction(command);
            }
        } catch (CommandException e) {
            String name = CommandArguments.lower(words.get(0));
            if (HTTP.contains(name)) {
                session.end();
                return Action.answer(Answer.SILENCE);
            }
            if (transaction != null) {
                transaction.breakOff();
            }
            if (SCRIPTS.contains(name)) {
                return Action.answer(NO_SCRIPTS);
            }
            return Action.answer(e.answer());
        }
        try {
            if (transaction != null && !AT_ONCE.contains(command.name())) {
                transaction.add(words, session.access().shared().maxCommandBytes());
                return Action.answer(Answer.QUEUED);
            }
            return command.prepare(words, session);
        } catch (CommandException e) {
            return Action.answer(e.answer());
        }
    }

    private static void checkAllowedInTransaction(Command command) {
        if (command.flags().contains(Command.ALONE)) {
            throw new CommandException("ERR " + command.name().toUpperCase(Locale.ROOT)
                    + " cannot be part of a transaction here; send it before MULTI");
        }
    }
}
