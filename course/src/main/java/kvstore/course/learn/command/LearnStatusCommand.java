package kvstore.course.learn.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.learn.CourseStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv learn status [DIR]}. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Shows your progress in each week, and the next step.")
@Uses({})
final class LearnStatusCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "The directory that contains week1, week2 and so on. Default: learn in the repository.")
    @Nullable
    Path parent;

    LearnStatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        new LearnDisplay(context).report(CourseStatus.of(WeekArguments.root(), parent));
        return ExitStatus.DONE;
    }
}
