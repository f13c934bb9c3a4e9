package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.util.Locale;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import kvstore.course.raft.node.RaftCluster;
import picocli.CommandLine.Command;

/** {@code kv raft status}. */
@Command(
        name = "status",
        description = "Lists the nodes created by 'kv raft start'.",
        footer = {"", "Exit status: 0 if all nodes respond, otherwise 4."})
@Uses(DATA)
final class RaftStatusCommand extends Subcommand {
    RaftStatusCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        int status = ExitStatus.DONE;
        RaftCluster cluster = RaftStartCommand.existing(context);
        Deployment.reportCrashes(cluster, context.environment());
        for (RaftCluster.Node node : cluster.nodes()) {
            context.out().println(node.name() + "  " + node.address() + "  " + state(node));
            status = node.stats().isEmpty() ? ExitStatus.IO_ERROR : status;
        }
        return status;
    }

    private static String state(RaftCluster.Node node) {
        if (node.pid().isEmpty()) {
            return "does not run; 'kv raft start' starts it";
        }
        return node.stats().isEmpty()
                ? "does not answer; process " + node.pid().getAsLong()
                : String.format(
                        Locale.ROOT,
                        "%s  term %d, %d %s committed",
                        node.leads() ? "leads  " : "follows",
                        node.term(),
                        node.committed(),
                        node.committed() == 1 ? "entry" : "entries");
    }
}
