package kvstore.cli;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import kvstore.cli.command.CommandContext;
import kvstore.cli.coordination.ElectCommand;
import kvstore.cli.coordination.LockCommand;
import kvstore.cli.data.CountCommand;
import kvstore.cli.data.DeleteCommand;
import kvstore.cli.data.ExportCommand;
import kvstore.cli.data.GetCommand;
import kvstore.cli.data.ImportCommand;
import kvstore.cli.data.KeyValueSplitter;
import kvstore.cli.data.PutCommand;
import kvstore.cli.data.ScanCommand;
import kvstore.cli.data.WatchCommand;
import kvstore.cli.explain.ExplainCommand;
import kvstore.cli.maintenance.CheckpointCommand;
import kvstore.cli.maintenance.CompactCommand;
import kvstore.cli.maintenance.FlushCommand;
import kvstore.cli.maintenance.SyncCommand;
import kvstore.cli.maintenance.UpgradeCommand;
import kvstore.cli.maintenance.VerifyCommand;
import kvstore.cli.shell.OpenShellCommand;
import kvstore.cli.shell.ShellLineCommand;
import kvstore.cli.shell.ShellWords;
import kvstore.cli.stats.StatsCommand;
import picocli.CommandLine;

/**
 * The registry of commands. Shell verbs are accepted too: {@code set} is an alias of {@code put}, and {@code :read}
 * runs as a shell line.
 *
 * <p>Other modules add commands through {@link CommandSet}. Loading those is slow, so built-in commands are looked up
 * first.
 */
final class Commands {
    private final CommandContext context;
    private final Map<String, Supplier<Object>> byName = new LinkedHashMap<>();

    /** Registers the commands of this module. */
    Commands(CommandContext context) {
        this.context = context;
        byName.put("shell", () -> new OpenShellCommand(context));
        byName.put("put", () -> KeyValueSplitter.taking(2, new PutCommand(context)));
        byName.put("get", () -> KeyValueSplitter.taking(1, new GetCommand(context)));
        byName.put("delete", () -> KeyValueSplitter.taking(1, new DeleteCommand(context)));
        byName.put("scan", () -> new ScanCommand(context));
        byName.put("count", () -> new CountCommand(context));
        byName.put("explain", () -> ExplainCommand.with(context));
        byName.put("stats", () -> new StatsCommand(context));
        byName.put("import", () -> new ImportCommand(context));
        byName.put("export", () -> new ExportCommand(context));
        byName.put("verify", () -> new VerifyCommand(context));
        byName.put(
                "watch",
                () -> added().getOrDefault("watch", () -> new WatchCommand(context))
                        .get());
        byName.put("lock", () -> new LockCommand(context));
        byName.put("elect", () -> new ElectCommand(context));
        byName.put("flush", () -> new FlushCommand(context));
        byName.put("compact", () -> new CompactCommand(context));
        byName.put("sync", () -> new SyncCommand(context));
        byName.put("upgrade", () -> new UpgradeCommand(context));
        byName.put("checkpoint", () -> new CheckpointCommand(context));
        byName.put("completion", () -> new CompletionCommand(context));
        byName.put("help", () -> new HelpCommand(context));
    }

    boolean knows(String word) {
        return byName.containsKey(word)
                || added().containsKey(word)
                || ShellWords.verb(word).isPresent();
    }

    /** Loads the commands of other modules. */
    private Map<String, Supplier<Object>> added() {
        Map<String, Supplier<Object>> added = new LinkedHashMap<>();
        ServiceLoader.load(CommandSet.class).forEach(set -> added.putAll(set.commands(context)));
        return added;
    }

    /** Adds the named command. If there is no such command, adds all commands, for help and suggestions. */
    void addTo(CommandLine root, Optional<String> name) {
        Optional<Object> command = name.flatMap(this::named);
        if (command.isPresent()) {
            root.addSubcommand(name.get(), command.get());
        } else {
            Map<String, Supplier<Object>> all = new LinkedHashMap<>(byName);
            all.putAll(added());
            all.forEach((known, supplier) -> root.addSubcommand(known, supplier.get()));
        }
    }

    /** Looks up a command. Shell verbs are checked last, because loading them is slow. */
    private Optional<Object> named(String word) {
        if (byName.containsKey(word)) {
            return Optional.of(byName.get(word).get());
        }
        for (CommandSet set : ServiceLoader.load(CommandSet.class)) {
            Supplier<Object> other = set.commands(context).get(word);
            if (other != null) {
                return Optional.of(other.get());
            }
        }
        return ShellWords.verb(word).map(verb -> {
            Supplier<Object> command = byName.get(verb.toLowerCase(Locale.ROOT));
            return command == null ? ShellLineCommand.with(verb, context) : command.get();
        });
    }
}
