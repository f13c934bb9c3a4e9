package kvstore.admin.service;

import static kvstore.cli.command.FlagGroup.LISTENER;

import java.io.IOException;
import kvstore.admin.cluster.ClusterBootstrap;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.NodeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv service new}. */
@Command(
        name = "new",
        description = "Bootstraps a new cluster on this machine.",
        footer = {
            "",
            "If /var/lib/kvstore contains a node, such as a restored one, starts that node.",
            "",
            "Example: kv service new --address 10.0.0.1 --certs certs/10.0.0.1"
        })
@Uses(LISTENER)
final class ServiceNewCommand extends Subcommand {
    @Mixin
    ServiceFlags node = new ServiceFlags();

    @Option(names = "--for-restore", description = "Serve no clients until 'kv restore --into-empty' is complete.")
    boolean forRestore;

    ServiceNewCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        NodePlan plan = node.plan(context.flags());
        NodeStatus status = NodeService.of(context.environment(), context::note).begin(plan, forRestore);
        if (forRestore) {
            ClusterBootstrap.requireForRestore(
                    status, "run 'systemctl disable --now kvstore', and move its data and node.conf away");
        }
        context.printDone(NodeName.of(status.getNode()) + " runs at " + status.getAddress());
        return ExitStatus.DONE;
    }
}
