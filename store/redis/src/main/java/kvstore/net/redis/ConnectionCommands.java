package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kvstore.net.redis.Command.Keys;

/**
 * Connection management commands. If authentication is off, {@code AUTH} behaves like that of a Redis server without a
 * password.
 */
final class ConnectionCommands {
    private static final Set<String> FLAGS = Set.of("noscript", "loading", "stale", "fast");

    private static final String DEFAULT_USER = "default";

    private ConnectionCommands() {}

    static List<Command> all() {
        return List.of(
                new Command("ping", -1, Set.of("fast"), Keys.NONE, (words, session) -> {
                    if (words.size() > 2) {
                        throw CommandException.wrongNumberOfArguments("ping");
                    }
                    return Action.answer(words.size() == 1 ? Answer.simple("PONG") : Answer.bulk(words.get(1)));
                }),
                new Command(
                        "echo",
                        2,
                        Set.of("fast"),
                        Keys.NONE,
                        (words, session) -> Action.answer(Answer.bulk(words.get(1)))),
                new Command("auth", -2, FLAGS, Keys.NONE, ConnectionCommands::auth),
                new Command("hello", -1, FLAGS, Keys.NONE, ConnectionCommands::hello),
                new Command("select", 2, FLAGS, Keys.NONE, (words, session) -> {
                    CommandArguments.checkDatabase(words.get(1));
                    return Action.answer(Answer.OK);
                }),
                new Command("quit", -1, FLAGS, Keys.NONE, (words, session) -> {
                    session.end();
                    return Action.answer(Answer.OK);
                }),
                new Command("reset", 1, FLAGS, Keys.NONE, (words, session) -> {
                    session.finish();
                    session.rename(ByteString.EMPTY);
                    session.access().logOut();
                    return Action.answer(out -> {
                        session.switchProtocol(2, out);
                        out.simple("RESET");
                    });
                }),
                new Command("client", -2, Set.of("noscript"), Keys.NONE, ConnectionCommands::client));
    }

    private static Action auth(List<ByteString> words, Session session) {
        if (words.size() > 3) {
            throw CommandException.syntax();
        }
        if (words.size() == 2 && !session.access().isChecked()) {
            throw new CommandException(
                    "ERR AUTH <password> called without any password configured for the default user."
                            + " Are you sure your configuration is correct?");
        }
        logIn(words.size() == 2 ? DEFAULT_USER : words.get(1).toStringUtf8(), words.getLast(), session);
        return Action.answer(Answer.OK);
    }

    /** Authenticates the session. Without certificates, only the default user exists, and any password is accepted. */
    private static void logIn(String user, ByteString password, Session session) {
        if (session.access().isChecked()) {
            session.access().logIn(user, password.toStringUtf8());
        } else if (!user.equals(DEFAULT_USER)) {
            throw new CommandException("WRONGPASS invalid username-password pair or user is disabled.");
        }
    }

    private static Action hello(List<ByteString> words, Session session) {
        int version = words.size() == 1 ? 0 : version(words.get(1));
        int at = 2;
        ByteString name = session.name();
        while (at < words.size()) {
            String option = CommandArguments.lower(words.get(at));
            if (option.equals("auth") && at + 2 < words.size()) {
                logIn(words.get(at + 1).toStringUtf8(), words.get(at + 2), session);
                at += 3;
            } else if (option.equals("setname") && at + 1 < words.size()) {
                name = checkedName(words.get(at + 1));
                at += 2;
            } else {
                ByteString word = words.get(at);
                throw new CommandException(
                        "ERR Syntax error in HELLO option '" + CommandTable.quoted(word, word.size()) + "'");
            }
        }
        session.access().check();
        session.rename(name);
        return Action.answer(out -> {
            if (version != 0) {
                session.switchProtocol(version, out);
            }
            greet(session, out);
        });
    }

    private static int version(ByteString word) {
        long version;
        try {
            version = CommandArguments.integer(word);
        } catch (CommandException e) {
            throw new CommandException("ERR Protocol version is not an integer or out of range");
        }
        if (version != 2 && version != 3) {
            throw new CommandException("NOPROTO unsupported protocol version");
        }
        return (int) version;
    }

    private static void greet(Session session, RespWriter out) {
        out.map(7);
        out.bulk("server");
        out.bulk("redis");
        out.bulk("version");
        out.bulk(ServerCommands.REDIS_VERSION);
        out.bulk("proto");
        out.integer(out.version());
        out.bulk("id");
        out.integer(session.id());
        out.bulk("mode");
        out.bulk("standalone");
        out.bulk("role");
        out.bulk("master");
        out.bulk("modules");
        out.array(0);
    }

    private static Action client(List<ByteString> words, Session session) {
        String what = CommandArguments.lower(words.get(1));
        return switch (what) {
            case "id" -> {
                checkSize(words, 2, what);
                yield Action.answer(Answer.integer(session.id()));
            }
            case "getname" -> {
                checkSize(words, 2, what);
                yield Action.answer(session.name().isEmpty() ? Answer.NOTHING : Answer.bulk(session.name()));
            }
            case "setname" -> {
                checkSize(words, 3, what);
                session.rename(checkedName(words.get(2)));
                yield Action.answer(Answer.OK);
            }
            // Newer clients send their library name and version.
            case "setinfo" -> {
                checkSize(words, 4, what);
                yield Action.answer(Answer.OK);
            }
            case "info" -> {
                checkSize(words, 2, what);
                yield describe(List.of(session), session);
            }
            case "list" -> {
                Predicate<Session> filter = filter(words.subList(2, words.size()));
                // A user must not learn the names and addresses of other users' clients.
                List<Session> visible = session.access().isAdmin("client")
                        ? session.access().shared().info().sessions()
                        : List.of(session);
                yield describe(visible.stream().filter(filter).toList(), session);
            }
            default -> throw ServerCommands.unknownSubcommand(words);
        };
    }

    /** Parses the arguments of {@code CLIENT LIST}. Every connection has the type {@code normal}. */
    private static Predicate<Session> filter(List<ByteString> arguments) {
        if (arguments.isEmpty()) {
            return session -> true;
        }
        String option = CommandArguments.lower(arguments.get(0));
        if (option.equals("type") && arguments.size() == 2) {
            ByteString type = arguments.get(1);
            return switch (CommandArguments.lower(type)) {
                case "normal" -> session -> true;
                case "master", "replica", "slave", "pubsub" -> session -> false;
                default ->
                    throw new CommandException("ERR Unknown client type '" + CommandTable.quoted(type, 128) + "'");
            };
        }
        if (!option.equals("id") || arguments.size() < 2) {
            throw CommandException.syntax();
        }
        try {
            Set<Long> ids =
                    arguments.stream().skip(1).map(CommandArguments::integer).collect(Collectors.toSet());
            return session -> ids.contains(session.id());
        } catch (CommandException e) {
            throw new CommandException("ERR Invalid client ID");
        }
    }

    private static Action describe(List<Session> sessions, Session caller) {
        caller.markActive();
        return Action.answer(
                out -> out.verbatim(sessions.stream().map(Session::describe).collect(Collectors.joining())));
    }

    private static void checkSize(List<ByteString> words, int size, String what) {
        if (words.size() != size) {
            throw CommandException.wrongNumberOfArguments("client|" + what);
        }
    }

    private static ByteString checkedName(ByteString name) {
        for (byte character : name) {
            if (character < '!' || character > '~') {
                throw new CommandException("ERR Client names cannot contain spaces, newlines or special characters.");
            }
        }
        return name;
    }
}
