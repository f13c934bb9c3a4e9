package kvstore.course.learn.command;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.HomePath;
import kvstore.course.learn.CourseStatus;
import kvstore.course.learn.Learning;
import kvstore.course.learn.SourceWatcher;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv learn check [WEEK [TASK]]}. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Compiles and tests your copy, and names the next exercise.",
        footer = {
            "",
            "Without TASK, the week's final randomised test runs once all exercises pass.",
            "",
            "Exit status 0 if the requested exercises are done, otherwise 1. A test that runs for more than 60 "
                    + "seconds is stopped. After two such tests, the rest is skipped."
        })
@Uses({})
final class LearnCheckCommand implements Callable<Integer> {
    private final CommandContext context;

    private final WeekArguments target = new WeekArguments();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "WEEK",
            completionCandidates = LearnCommand.Weeks.class,
            description = "Which exercises: ${COMPLETION-CANDIDATES}. Default: the latest that you have started.")
    @Nullable
    String week;

    @Option(names = "--into", paramLabel = "DIR", converter = HomePath.class, description = WeekArguments.INTO)
    @Nullable
    String into;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TASK", description = "Run the tests of this exercise only.")
    @Nullable
    String task;

    @Option(names = "--watch", description = "Check again whenever you save a Java file, until Ctrl-C.")
    boolean watch;

    LearnCheckCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        target.into = into;
        target.name = week == null ? resume() : week;
        Learning learning = Learning.of(target.week(), WeekArguments.root());
        return watch ? checkOnEachSave(learning) : checkOnce(learning);
    }

    /** Selects the task at which the student has stopped, and returns its week. */
    private String resume() throws IOException {
        CourseStatus.Position position =
                CourseStatus.position(WeekArguments.root(), into == null ? null : target.directory());
        task = position.task();
        context.out().println("Checking " + position.week() + (task == null ? "" : " " + task) + ".");
        return position.week().toString();
    }

    private int checkOnEachSave(Learning learning) throws IOException, InterruptedException {
        SourceWatcher watcher = learning.watch(target.directory(), task);
        LearnDisplay display = new LearnDisplay(context);
        while (true) {
            try {
                // The exercises are loaded again, because a pull may have moved their markers.
                display.show(doing ->
                        Learning.of(target.week(), WeekArguments.root()).check(target.directory(), task, doing));
            } catch (IOException e) { // the next save may fix it, for example by resolving a conflict
                display.report(List.of("kv: " + Failures.message(e)));
            }
            display.report(List.of("", "Waiting for you to save a file. Ctrl-C stops."));
            watcher.awaitChange();
            display.report(List.of("", "--- Checking again ---", ""));
        }
    }

    private int checkOnce(Learning learning) throws IOException, InterruptedException {
        Learning.Report report =
                new LearnDisplay(context).show(doing -> learning.check(target.directory(), task, doing));
        if (!report.done() && report.compiled()) {
            context.out().println("");
            context.out().println("Again: ./kv learn check " + target.words(task));
        }
        return report.done() ? ExitStatus.DONE : ExitStatus.NOT_FOUND;
    }
}
