package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The subset of {@code kv watch} that is available without the course module. */
@Command(
        name = "watch",
        description = "Prints each change on a server, sharded servers or a cluster: the version, the event (put,"
                + " delete or expire), the key and the value.")
@Uses(
        value = LOCATION,
        local = {ENGINE, DURABILITY, TUNING},
        connected = LOGIN)
public final class WatchCommand extends Subcommand {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only changes of keys with this prefix.")
    String prefix = "";

    public WatchCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        WatchPrinter.print(prefix, context);
        return ExitStatus.DONE;
    }
}
