package kvstore.admin.service;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.NodeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv service restart}. */
@Command(
        name = "restart",
        description = "Restarts this machine's node, and returns when it has caught up.",
        footer = {
            "",
            "Run it after an upgrade or a configuration change, one machine at a time (a",
            "rolling restart). It refuses if the other nodes would have no quorum. It also",
            "enables the unit, so that the node starts at boot."
        })
@Uses({})
final class ServiceRestartCommand extends Subcommand {
    @Option(names = "--force", description = "Restart even if requests will block until the node is back.")
    boolean force;

    ServiceRestartCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        NodeStatus status = NodeService.of(context.environment(), context::note).restart(force);
        String done = NodeName.of(status.getNode()) + " runs " + status.getSoftware() + " and has caught up";
        context.printDone(done);
        return ExitStatus.DONE;
    }
}
