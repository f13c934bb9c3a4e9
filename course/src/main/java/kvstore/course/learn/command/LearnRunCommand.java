package kvstore.course.learn.command;

import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.MINE;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Rejected;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import kvstore.course.launch.Program;
import kvstore.course.learn.StudentCode;
import kvstore.course.learn.Week;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv learn run WEEK [NAME...]}. */
@Command(
        name = "run",
        description = "Starts a week's processes on loopback: ours, or yours with --mine.",
        footer = {
            "",
            "Their files are in ./run/WEEK, or in the directory given by --data, which remembers --mine and --port.",
            "A running process keeps its code: stop it to load your changes.",
            "",
            "Processes (those in brackets start when you name them):",
            "  week4         server",
            "  week5         router s1 s2 [s3 s4]",
            "  week6         a b [c]",
            "  week7, week8  n1 n2 n3",
            "  week9         router g1 g2 [g3]; the nodes of g1 are g1n1 g1n2 g1n3",
            "  week10        router g1 g2 g3; the first start needs STORE_PASSWORD",
            "  week12        server"
        })
@Uses(
        value = {DATA, MINE},
        rejects =
                @Rejected(
                        flags = {ENGINE, DURABILITY, TUNING},
                        advice = "its processes use the engine week3 with fixed settings; leave it out"))
final class LearnRunCommand extends Subcommand {
    @Mixin
    ProcessArguments target = new ProcessArguments();

    @Option(
            names = "--port",
            paramLabel = "FIRST",
            description = "Redis port of the first process; the others use the following ports.")
    @Nullable
    Integer port;

    @Option(names = "--into", paramLabel = "DIR", description = "With --mine: the working copy. Default: learn/WEEK.")
    @Nullable
    Path into;

    LearnRunCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Week week = target.week();
        Path directory = target.directory(context);
        Program program = Program.of(week, directory, copy(week), context.environment());
        for (String line :
                Deployment.open(week, directory, port).start(target.processes, program, context.environment())) {
            context.out().println(line);
        }
        return ExitStatus.DONE;
    }

    private @Nullable Path copy(Week week) throws IOException {
        if (context.flags().mine) {
            return into == null ? new StudentCode(context.environment()).directory(week) : into;
        }
        if (into != null) {
            throw new IllegalArgumentException(
                    "--into selects the working copy for --mine; add --mine, or leave out --into");
        }
        return null;
    }
}
