package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;

/** {@code kv cluster add}. */
@Command(
        name = "add",
        description = "Adds a node to a cluster on this machine.",
        footer = {
            "",
            "Clients are not interrupted. The new node first catches up on the data. A",
            "fourth node stays a non-voting learner ('spare' in the status), because four",
            "voters tolerate no more failures than three. When a fifth node joins, both",
            "become voters. To add a node on another machine, run 'kv node --join ADDRESS'",
            "there.",
            "",
            "Example: kv cluster add"
        })
@Uses({DATA, CONNECT})
final class ClusterAddCommand extends Subcommand {
    ClusterAddCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = ClusterCommand.of(context);
        LocalNode added;
        try (ProgressDisplay copying = ProgressDisplay.ofSteps(context, "copy", 1)) {
            added = cluster.members().add(copying::of);
        }
        context.printDone(outcome(added, cluster));
        return ExitStatus.DONE;
    }

    private static String outcome(LocalNode added, LocalCluster cluster) throws IOException {
        String listens = " listens on " + added.address();
        if (cluster.state().isDivided()) {
            return added.name() + " is receiving its replicas, and" + listens
                    + "; 'kv cluster balance' shows the progress";
        }
        boolean spare = added.status().filter(LocalCluster::isSpare).isPresent();
        return added.name() + " has caught up, and" + listens + (spare ? "; it is a learner (role spare)" : "");
    }
}
