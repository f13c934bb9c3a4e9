package kvstore.course.learn.command;

import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import kvstore.course.launch.NodeTable;
import kvstore.course.learn.Week;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv learn watch WEEK}. */
@Command(
        name = "watch",
        description = "Shows the role, term, log length and commit index of the Raft nodes of 'kv learn run'.",
        footer = {"", "It prints a table at each change, until Ctrl-C or until no node runs."})
@Uses(DATA)
final class LearnWatchCommand extends Subcommand {
    @Parameters(paramLabel = "WEEK", description = "One of week7 to week10.")
    String name = "";

    LearnWatchCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Week week = Week.named(name);
        if (week.compareTo(Week.WEEK7) < 0 || week.compareTo(Week.WEEK10) > 0) {
            throw new IllegalArgumentException("only the Raft nodes of weeks 7 to 10 can be watched, not " + week);
        }
        Path directory = ProcessArguments.directory(context, week);
        Deployment nodes = Deployment.in(week, directory)
                .orElseThrow(() -> new IllegalArgumentException(
                        "there are no nodes in " + directory + "; start them with 'kv learn run " + week + "'"));
        NodeTable.watch(nodes, context.out());
        return ExitStatus.DONE;
    }
}
