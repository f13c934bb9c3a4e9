package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import picocli.CommandLine.Command;

/** {@code kv raft stop}. */
@Command(name = "stop", description = "Stops all nodes started by 'kv raft start', and keeps their data.")
@Uses(DATA)
final class RaftStopCommand extends Subcommand {
    RaftStopCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Deployment.of(RaftStartCommand.existing(context)).stop(List.of(), context.environment());
        context.printDone("Raft cluster stopped");
        return ExitStatus.DONE;
    }
}
