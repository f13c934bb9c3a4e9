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

/** {@code kv learn start WEEK [TASK]}. */
@Command(
        name = "start",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Copies a week's code, with stubs in place of the exercises.",
        footer = {
            "",
            "A directory that is not empty is refused; nothing is overwritten. With TASK, removes that"
                    + " exercise's lines from an existing copy, and saves your version next to the file, as"
                    + " FILE.mine. For an own design, it adds the files."
        })
@Uses({})
final class LearnStartCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    WeekArguments target = new WeekArguments();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TASK",
            description = "Start this exercise in the existing copy.")
    @Nullable
    String task;

    @Option(
            names = "--signatures",
            description = "Leave only the signatures of the week's core classes, and write all their methods yourself.")
    boolean signatures;

    LearnStartCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Learning learning = Learning.of(target.week(), WeekArguments.root());
        for (String line : start(learning)) {
            context.out().println(line);
        }
        context.out().println("Then: ./kv learn check " + target.words(task == null ? learning.first() : task));
        return ExitStatus.DONE;
    }

    private List<String> start(Learning learning) throws IOException {
        if (task == null) {
            return signatures ? learning.startWithSignatures(target.directory()) : learning.start(target.directory());
        }
        if (signatures) {
            throw new IllegalArgumentException("--signatures applies to a whole week; leave out the task");
        }
        return learning.start(task, target.directory());
    }
}
