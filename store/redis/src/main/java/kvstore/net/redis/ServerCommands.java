package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.net.redis.Command.Keys;

/** Commands about the server: {@code COMMAND}, {@code CONFIG GET}, {@code INFO} and {@code TIME}. */
final class ServerCommands {
    /** The advertised version, which clients use for feature detection. */
    static final String REDIS_VERSION = "7.0.15";

    private static final Set<String> FLAGS = Set.of("loading", "stale");

    /** Read-only settings that tools query. */
    private static final Map<String, String> SETTINGS = new LinkedHashMap<>();

    static {
        SETTINGS.put("appendonly", "yes");
        SETTINGS.put("databases", "1");
        SETTINGS.put("maxmemory", "0");
        SETTINGS.put("maxmemory-policy", "noeviction");
        SETTINGS.put("save", "");
        SETTINGS.put("timeout", "0");
    }

    private final CommandTable table;
    private final ServerInfo info;

    ServerCommands(CommandTable table, ServerInfo info) {
        this.table = table;
        this.info = info;
    }

    List<Command> all() {
        return List.of(
                new Command("command", -1, FLAGS, Keys.NONE, (words, session) -> command(words)),
                new Command("config", -2, FLAGS, Keys.NONE, (words, session) -> config(words)),
                new Command("info", -1, FLAGS, Keys.NONE, (words, session) -> info(words)),
                new Command("time", 1, FLAGS, Keys.NONE, (words, session) -> time()));
    }

    private static Action time() {
        Instant now = Instant.now();
        return Action.answer(Answer.strings(List.of(
                CommandArguments.text(now.getEpochSecond()),
                CommandArguments.text(now.get(ChronoField.MICRO_OF_SECOND)))));
    }

    static CommandException unknownSubcommand(List<ByteString> words) {
        return new CommandException("ERR unknown subcommand '" + CommandTable.quoted(words.get(1), 128) + "'. Try "
                + CommandArguments.lower(words.get(0)).toUpperCase(Locale.ROOT) + " HELP.");
    }

    private Action command(List<ByteString> words) {
        if (words.size() == 1) {
            return Action.answer(descriptions(table.all()));
        }
        List<ByteString> names = words.subList(2, words.size());
        return switch (CommandArguments.lower(words.get(1))) {
            case "count" -> {
                if (!names.isEmpty()) {
                    throw CommandException.wrongNumberOfArguments("command|count");
                }
                yield Action.answer(Answer.integer(table.all().size()));
            }
            case "info" ->
                Action.answer(
                        names.isEmpty()
                                ? descriptions(table.all())
                                : Answer.all(names.stream()
                                        .map(name -> table.named(name)
                                                .map(ServerCommands::description)
                                                .orElse(Answer.NOTHING))
                                        .toList()));
            case "list" ->
                Action.answer(Answer.strings(table.all().stream()
                        .map(command -> ByteString.copyFromUtf8(command.name()))
                        .toList()));
            // Includes DOCS: redis-cli falls back to its built-in help on an error, but not on an empty reply.
            default -> throw unknownSubcommand(words);
        };
    }

    private static Answer descriptions(Collection<Command> commands) {
        return Answer.all(commands.stream().map(ServerCommands::description).toList());
    }

    private static Answer description(Command command) {
        return out -> {
            out.array(10);
            out.bulk(command.name());
            out.integer(command.arity());
            out.set(command.flags().size());
            command.flags().forEach(out::simple);
            out.integer(command.keys().first());
            out.integer(command.keys().last());
            out.integer(command.keys().step());
            // ACL categories, tips, key specifications and subcommands.
            out.set(0);
            out.set(0);
            out.set(0);
            out.set(0);
        };
    }

    private static Action config(List<ByteString> words) {
        if (!CommandArguments.lower(words.get(1)).equals("get")) {
            throw unknownSubcommand(words);
        }
        if (words.size() == 2) {
            throw CommandException.wrongNumberOfArguments("config|get");
        }
        List<GlobPattern> patterns = words.subList(2, words.size()).stream()
                .map(word -> new GlobPattern(ByteString.copyFromUtf8(CommandArguments.lower(word))))
                .toList();
        Map<String, String> found = SETTINGS.entrySet().stream()
                .filter(setting -> patterns.stream()
                        .anyMatch(pattern -> pattern.matches(ByteString.copyFromUtf8(setting.getKey()))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return Action.answer(out -> {
            out.map(found.size());
            found.forEach((name, value) -> {
                out.bulk(name);
                out.bulk(value);
            });
        });
    }

    private Action info(List<ByteString> words) {
        Set<String> wanted = words.stream().skip(1).map(CommandArguments::lower).collect(Collectors.toSet());
        return Action.answer(out -> out.verbatim(info.text(wanted)));
    }
}
