package kvstore.cli.stats;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.StoreStats;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv stats}. */
@Command(
        name = "stats",
        description = "Prints the engine's statistics.",
        footer = {
            "",
            "Counters start at 0 when the store is opened, which this command does. To see the counters"
                    + " of a store in use, run STATS ALL or STATS JSON in its shell."
        })
@Uses(STORE)
public final class StatsCommand extends Subcommand {
    /** The mutually exclusive output formats. */
    static final class Form {
        @Option(names = "--json", description = "Print one JSON object.")
        boolean json;

        @Option(
                names = "--levels",
                description = "leveled: print flushes and compactions as a table with a row for each level.")
        boolean levels;
    }

    @ArgGroup
    @Nullable
    Form form;

    public StatsCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        StoreStats stats;
        try (KeyValueStore store = context.openStoreOrShardToRead()) {
            stats = store.stats();
        }
        if (form != null && form.levels) {
            for (String line : LevelTable.of(stats)) {
                context.out().println(line);
            }
            return ExitStatus.DONE;
        }
        if (form != null && form.json) {
            context.out().println(StatsJson.of(stats));
            return ExitStatus.DONE;
        }
        for (String line : StatsText.all(stats)) {
            context.out().println(line);
        }
        return ExitStatus.DONE;
    }
}
