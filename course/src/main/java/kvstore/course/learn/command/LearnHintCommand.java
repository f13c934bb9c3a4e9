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
import picocli.CommandLine.Parameters;

/** {@code kv learn hint WEEK TASK [N]}. */
@Command(
        name = "hint",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Prints a hint for an exercise or a stage.",
        footer = {
            "",
            "The harder ones have two or three, each more explicit than the one before.",
            "'kv learn check' shows a shorter hint for the test that failed."
        })
@Uses({})
final class LearnHintCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    WeekArguments target = new WeekArguments();

    @Parameters(index = "1", paramLabel = "TASK", description = "The exercise; 'kv learn check' lists them.")
    String task = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "N", description = "The number of the hint. Default: 1.")
    int number = 1;

    LearnHintCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Learning learning = Learning.of(target.week(), WeekArguments.root());
        for (String line : learning.hint(task, number)) {
            context.out().println(line);
        }
        return ExitStatus.DONE;
    }
}
