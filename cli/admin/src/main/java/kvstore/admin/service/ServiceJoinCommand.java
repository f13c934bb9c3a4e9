package kvstore.admin.service;

import static kvstore.cli.command.FlagGroup.LISTENER;

import java.io.IOException;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.NodeStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv service join}. */
@Command(
        name = "join",
        description = "Adds this machine to a cluster, and returns when its node has caught up.",
        footer = {"", "Example: kv service join 10.0.0.1 --address 10.0.0.2 --certs certs/10.0.0.2"})
@Uses(LISTENER)
final class ServiceJoinCommand extends Subcommand {
    @Parameters(
            paramLabel = "ADDRESS",
            description = "The address of any node of the cluster, or several," + " separated by commas.")
    String others = "";

    @Option(
            names = "--replaces",
            paramLabel = "NODE",
            description = "Replace a node that is lost, or has lost its data.")
    @Nullable
    String replaces;

    @Mixin
    ServiceFlags node = new ServiceFlags();

    ServiceJoinCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        NodePlan plan = node.plan(context.flags());
        NodeStatus status = NodeService.of(context.environment(), context::note)
                .join(plan, DefaultPort.addedTo(others), Optional.ofNullable(replaces));
        context.printDone(NodeName.of(status.getNode()) + " has caught up");
        return ExitStatus.DONE;
    }
}
