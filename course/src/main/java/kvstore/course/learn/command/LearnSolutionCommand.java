package kvstore.course.learn.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.learn.Learning;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv learn solution WEEK TASK}. */
@Command(
        name = "solution",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Prints the reference solution of an exercise.",
        footer = {"", "--put keeps your version beside the file, as FILE.mine."})
@Uses({})
final class LearnSolutionCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    WeekArguments target = new WeekArguments();

    @Parameters(index = "1", paramLabel = "TASK", description = "The exercise; 'kv learn check' lists them.")
    String task = "";

    @Option(names = "--put", description = "Write the solution into your copy.")
    boolean put;

    LearnSolutionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Learning learning = Learning.of(target.week(), WeekArguments.root());
        for (String line : put ? learning.put(task, target.directory()) : learning.solution(task)) {
            context.out().println(line);
        }
        return ExitStatus.DONE;
    }
}
