package kvstore.course.learn.command;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.learn.Learning;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv learn solution WEEK [TASK]}. */
@Command(
        name = "solution",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Prints the reference solution of an exercise.",
        footer = {
            "",
            "--put keeps your version beside the file, as FILE.mine. Without TASK, it fills in"
                    + " all exercises of the main path that you have not written."
        })
@Uses({})
final class LearnSolutionCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    WeekArguments target = new WeekArguments();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TASK",
            description = "The exercise; 'kv learn check' lists them.")
    @Nullable
    String task;

    @Option(names = "--put", description = "Write the solution into your copy.")
    boolean put;

    LearnSolutionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Learning learning = Learning.of(target.week(), WeekArguments.root());
        for (String line : run(learning)) {
            context.out().println(line);
        }
        return ExitStatus.DONE;
    }

    private List<String> run(Learning learning) throws IOException {
        if (task != null) {
            return put ? learning.put(task, target.directory()) : learning.solution(task);
        }
        if (!put) {
            throw new IllegalArgumentException("name an exercise, or add --put to fill in the whole week");
        }
        return learning.putAll(target.directory());
    }
}
