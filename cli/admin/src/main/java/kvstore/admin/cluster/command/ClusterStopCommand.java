package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import kvstore.admin.cluster.LocalCluster;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;

/** {@code kv cluster stop}. */
@Command(
        name = "stop",
        description = "Stops all nodes of a cluster on this machine, and keeps their data.",
        footer = {"", "'kv cluster start' starts them again.", "", "Example: kv cluster stop --data shop"})
@Uses({DATA, CONNECT})
final class ClusterStopCommand extends Subcommand {
    ClusterStopCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = ClusterCommand.of(context);
        cluster.stop(cluster.existingNodes());
        context.printDone("Cluster stopped");
        return ExitStatus.DONE;
    }
}
