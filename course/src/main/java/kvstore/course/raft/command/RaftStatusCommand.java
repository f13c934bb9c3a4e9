package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import kvstore.course.launch.NodeTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv raft status}. */
@Command(
        name = "status",
        description = "Shows the role, term, log length and commit index of the nodes of 'kv raft start'.",
        footer = {"", "Exit status: 0 if all nodes respond, otherwise 4."})
@Uses(DATA)
final class RaftStatusCommand extends Subcommand {
    @Option(names = "--watch", description = "Print the table whenever it changes, until Ctrl-C or until no node runs.")
    boolean watch;

    RaftStatusCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Deployment nodes = Deployment.of(RaftStartCommand.existing(context));
        nodes.reportCrashes(context.environment());
        if (watch) {
            NodeTable.watch(nodes, context.out());
            return ExitStatus.DONE;
        }
        NodeTable table = NodeTable.of(nodes);
        table.print(context.out());
        return table.allRespond() ? ExitStatus.DONE : ExitStatus.IO_ERROR;
    }
}
