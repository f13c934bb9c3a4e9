package kvstore.cli.maintenance;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;

/** {@code kv flush}. */
@Command(
        name = "flush",
        description = "Writes the data in memory to table files.",
        footer = {"", "The engine flushes automatically when a memtable is full."})
@Uses(STORE)
public final class FlushCommand extends Subcommand {
    public FlushCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        try (KeyValueStore store = context.openExisting("flush")) {
            store.flush();
        }
        context.noteDone(context.flags().style().ok());
        return ExitStatus.DONE;
    }
}
