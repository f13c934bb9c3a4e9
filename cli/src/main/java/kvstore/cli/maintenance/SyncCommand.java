package kvstore.cli.maintenance;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;

/** {@code kv sync}. */
@Command(
        name = "sync",
        description = "Waits until all earlier writes are durable (fsync).",
        footer = {"", "Needed only after writes with --durability interval or os."})
@Uses(STORE)
public final class SyncCommand extends Subcommand {
    public SyncCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        try (KeyValueStore store = context.openExisting("sync")) {
            store.sync();
        }
        context.noteDone(context.flags().style().ok());
        return ExitStatus.DONE;
    }
}
