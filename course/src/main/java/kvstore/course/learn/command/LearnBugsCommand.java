package kvstore.course.learn.command;

import java.io.IOException;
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

/** {@code kv learn bugs WEEK}. */
@Command(
        name = "bugs",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Counts how many planted bugs your own tests find.",
        footer = {
            "",
            "Weeks 7, 8 and 11 have planted bugs. Your own tests are the classes in src/test/java of your copy that our module does not have; 'start' "
                    + "creates a first one, FirstTest. They run against our sources, first without a bug, then "
                    + "with each bug. Exit status 1 if they do not compile, or fail without a bug."
        })
@Uses({})
final class LearnBugsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    WeekArguments target = new WeekArguments();

    @Option(names = "--bug", paramLabel = "NAME", description = "Plant only this bug.")
    @Nullable
    String bug;

    LearnBugsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Learning learning = Learning.of(target.week(), WeekArguments.root());
        Learning.Report report = new LearnDisplay(context).show(doing -> learning.bugs(target.directory(), bug, doing));
        return report.done() ? ExitStatus.DONE : ExitStatus.NOT_FOUND;
    }
}
