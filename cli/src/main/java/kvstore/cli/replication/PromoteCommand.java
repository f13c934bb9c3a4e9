package kvstore.cli.replication;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.SETTINGS;

import java.io.IOException;
import java.util.UUID;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.replication.Standbys;
import picocli.CommandLine.Command;

/** {@code kv promote}. */
@Command(
        name = "promote",
        description = "Promotes a standby to an independent store, for failover after its primary is lost.",
        footer = {
            "",
            "Stop 'kv follow' first, and make sure that the old primary accepts no more writes: they"
                    + " would be missing from this store.",
            "If there are several standbys, promote the one with the highest position, and make the others follow it."
        })
@Uses(
        value = {LOCATION, SETTINGS},
        connect = Connect.NEVER)
public final class PromoteCommand extends Subcommand {
    public PromoteCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        context.requireStore("promote");
        try (KeyValueStore store = context.openHere()) {
            String leader = Standbys.promote(
                    store,
                    context.flags().directoryPath(),
                    context.flags().storeOptions(),
                    () -> UUID.randomUUID().getMostSignificantBits());
            String directory = Escaping.visible(context.flags().directory());
            context.printDone(directory + " was promoted, and no longer follows " + leader);
        }
        return ExitStatus.DONE;
    }
}
