package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import kvstore.course.raft.node.RaftCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv raft kill NODE}. */
@Command(
        name = "kill",
        description = "Kills a node that 'kv raft start' has started, as 'kill -9' does.",
        footer = {"", "Example: kv raft kill leader"})
@Uses(DATA)
final class RaftKillCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name, such as n1; or leader.")
    @SuppressWarnings("NullAway.Init")
    String node;

    RaftKillCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RaftCluster cluster = RaftStartCommand.existing(context);
        String name = node.equals("leader")
                ? Deployment.of(cluster)
                        .leaderOf("")
                        .orElseThrow(() -> new IOException("no node leads now; 'kv raft status' says why"))
                : node;
        if (Deployment.of(cluster)
                .stop(List.of(cluster.known(name)), context.environment())
                .isEmpty()) {
            throw new IOException(name + " does not run; 'kv raft start' starts it");
        }
        context.printDone(name + " killed; 'kv raft start' brings it back");
        return ExitStatus.DONE;
    }
}
