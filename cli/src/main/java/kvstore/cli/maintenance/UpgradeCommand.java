package kvstore.cli.maintenance;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import kvstore.WrongEngineException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.leveled.LeveledEngine;
import picocli.CommandLine.Command;

/** {@code kv upgrade}. */
@Command(
        name = "upgrade",
        description = "Converts a store of the engine lsm to leveled, in place.",
        footer = {
            "",
            "This cannot be undone; make a copy first with 'kv checkpoint DIR'. Existing tables are"
                    + " converted gradually as they are compacted, or all at once by 'kv compact'."
        })
@Uses({LOCATION, TUNING})
public final class UpgradeCommand extends Subcommand {
    public UpgradeCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        context.requireStore("upgrade");
        StoreFlags flags = context.flags();
        String when = "now";
        try {
            LeveledEngine.upgrade(flags.directoryPath(), flags.storeOptions());
        } catch (WrongEngineException e) {
            if (!e.owner().equals("leveled")) {
                throw new IOException(
                        "only a store of the engine lsm can be upgraded, and " + flags.directory() + " belongs to "
                                + Engines.label(e.owner())
                                + "; copy its data to a new directory with 'kv export' and 'kv import'",
                        e);
            }
            when = "already";
        }
        context.note("kv: " + flags.directory() + " is a store of the engine leveled " + when);
        return ExitStatus.DONE;
    }
}
