package kvstore.cli.cluster.admin;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;

/** {@code kv cluster heal}. */
@Command(
        name = "heal",
        description = "Removes all network partitions injected by 'kv cluster cut'.",
        footer = {"", "Example: kv cluster heal"})
final class ClusterHealCommand extends Subcommand {
    ClusterHealCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        ClusterCommand.of(context).network().heal();
        context.printDone("All network partitions are healed");
        return ExitStatus.DONE;
    }
}
