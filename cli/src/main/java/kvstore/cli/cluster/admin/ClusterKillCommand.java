package kvstore.cli.cluster.admin;

import java.io.IOException;
import kvstore.cli.cluster.LocalCluster;
import kvstore.cli.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv cluster kill NODE}. */
@Command(
        name = "kill",
        description = "Kills a node, like 'kill -9', for example to test failover.",
        footer = {"", "Example: kv cluster kill leader"})
final class ClusterKillCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name or number, such as n1 or 1; or leader.")
    @SuppressWarnings("NullAway.Init")
    String node;

    ClusterKillCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = ClusterCommand.of(context);
        LocalNode killed = cluster.node(node);
        cluster.kill(killed);
        context.printDone(killed.name() + " killed; 'kv cluster restart' brings it back");
        return ExitStatus.DONE;
    }
}
