package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.redis.Command.Keys;

/**
 * {@code MULTI}, {@code EXEC}, {@code DISCARD}, {@code WATCH} and {@code UNWATCH}. A transaction is one {@link Action}:
 * it reads the entries of all its commands, evaluates the commands in order, and writes all changes atomically.
 */
final class TransactionCommands {
    private static final Set<String> FLAGS = Set.of("noscript", "loading", "stale", "fast");

    private final CommandTable table;

    TransactionCommands(CommandTable table) {
        this.table = table;
    }

    List<Command> all() {
        return List.of(
                new Command("multi", 1, FLAGS, Keys.NONE, (words, session) -> {
                    if (session.transaction() != null) {
                        throw new CommandException("ERR MULTI calls can not be nested");
                    }
                    session.begin();
                    return Action.answer(Answer.OK);
                }),
                new Command("exec", 1, FLAGS, Keys.NONE, (words, session) -> exec(session)),
                new Command("discard", 1, FLAGS, Keys.NONE, (words, session) -> {
                    if (session.transaction() == null) {
                        throw new CommandException("ERR DISCARD without MULTI");
                    }
                    session.finish();
                    return Action.answer(Answer.OK);
                }),
                new Command(
                        "watch", -2, Set.of("noscript", "fast", Command.ALONE), Keys.ALL, TransactionCommands::watch),
                new Command("unwatch", 1, FLAGS, Keys.NONE, (words, session) -> {
                    session.unwatch();
                    return Action.answer(Answer.OK);
                }));
    }

    private Action exec(Session session) {
        Transaction transaction = session.transaction();
        if (transaction == null) {
            throw new CommandException("ERR EXEC without MULTI");
        }
        Map<ByteString, KeyStamp> watched = session.finish();
        if (transaction.isBroken()) {
            throw new CommandException("EXECABORT Transaction discarded because of previous errors.");
        }
        List<ByteString> reads = new ArrayList<>();
        List<ByteString> finds = new ArrayList<>(watched.keySet());
        List<OnEntries> actions = new ArrayList<>();
        for (List<ByteString> words : transaction.commands()) {
            OnEntries action = prepare(words, session);
            reads.addAll(action.reads());
            finds.addAll(action.finds());
            actions.add(action);
        }
        return new OnEntries(
                reads,
                finds,
                List.copyOf(watched.keySet()),
                draft -> execute(draft, watched, actions),
                actions.stream().allMatch(OnEntries::readOnly) ? Action.Effect.NONE : Action.Effect.ANY,
                "");
    }

    /** Prepares a queued command. Invalid arguments fail only that command; the others still execute. */
    private OnEntries prepare(List<ByteString> words, Session session) {
        try {
            return (OnEntries) table.find(words).prepare(words, session);
        } catch (CommandException e) {
            return Action.answer(e.answer());
        }
    }

    private static Answer execute(WriteBuffer draft, Map<ByteString, KeyStamp> watched, List<OnEntries> actions) {
        for (Map.Entry<ByteString, KeyStamp> key : watched.entrySet()) {
            if (!draft.stamp(key.getKey()).equals(key.getValue())) {
                return Answer.NO_ARRAY;
            }
        }
        if (!watched.values().stream().allMatch(KeyStamp::isKnown)
                && !actions.stream().allMatch(OnEntries::readOnly)) {
            throw new CommandException(
                    "EXECABORT Transaction discarded: this server cannot watch keys; connect to the primary");
        }
        watched.keySet().forEach(draft::dependOnStamp);
        return Answer.all(actions.stream()
                .map(action -> TentativeResults.decide(action, draft))
                .toList());
    }

    private static Action watch(List<ByteString> words, Session session) {
        if (session.transaction() != null) {
            throw new CommandException("ERR WATCH inside MULTI is not allowed");
        }
        List<ByteString> keys = session.beginWatching(words.subList(1, words.size()));
        Function<WriteBuffer, Answer> remember = draft -> {
            keys.forEach(key -> session.watch(key, draft.stamp(key)));
            return Answer.OK;
        };
        return new OnEntries(List.of(), List.of(), keys, remember, Action.Effect.NONE, "");
    }
}
