package kvstore.course.learn.command;

import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv learn stop WEEK [NAME...]}. */
@Command(
        name = "stop",
        description = "Kills the processes of 'kv learn run' like 'kill -9', and keeps their data.",
        footer = {"", "In weeks 7 and 8, NAME can be leader; in weeks 9 and 10, g1leader, g2leader or g3leader."})
@Uses(DATA)
final class LearnStopCommand extends Subcommand {
    @Mixin
    ProcessArguments target = new ProcessArguments();

    @Option(names = "--sigterm", description = "Send SIGTERM instead, and wait until the processes have exited.")
    boolean sigterm;

    LearnStopCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Deployment> deployment = Deployment.in(target.week(), target.directory(context));
        List<String> killed = deployment.isEmpty()
                ? List.of()
                : deployment.get().stop(target.processes, sigterm, context.environment());
        for (String name : killed) {
            context.out().println(name + (sigterm ? " exited" : " killed"));
        }
        if (killed.isEmpty()) {
            context.out()
                    .println("No " + (target.processes.isEmpty() ? "" : "such ") + "process is running in "
                            + target.directory(context));
        }
        return ExitStatus.DONE;
    }
}
