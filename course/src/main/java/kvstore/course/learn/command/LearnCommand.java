package kvstore.course.learn.command;

import java.util.Iterator;
import java.util.concurrent.Callable;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Version;
import kvstore.course.learn.Week;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code kv learn start|status|check|run|watch|stop|hint|solution|bugs|export}. */
@Command(
        name = "learn",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Exercises: write the important methods of a week yourself.",
        footer = {
            "",
            "Start with 'kv learn start week1' and the first chapter in docs/week1. You need a JDK, but no "
                    + "network."
        })
@Uses(
        value = {},
        connect = Connect.NEVER)
public final class LearnCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    public static CommandLine with(CommandContext context) {
        CommandLine line = new CommandLine(new LearnCommand());
        line.addSubcommand("start", new LearnStartCommand(context));
        line.addSubcommand("status", new LearnStatusCommand(context));
        line.addSubcommand("check", new LearnCheckCommand(context));
        line.addSubcommand("run", new LearnRunCommand(context));
        line.addSubcommand("watch", new LearnWatchCommand(context));
        line.addSubcommand("stop", new LearnStopCommand(context));
        line.addSubcommand("hint", new LearnHintCommand(context));
        line.addSubcommand("solution", new LearnSolutionCommand(context));
        line.addSubcommand("bugs", new LearnBugsCommand(context));
        line.addSubcommand("export", new LearnExportCommand(context));
        return line;
    }

    @Override
    public Integer call() {
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                "learn needs a subcommand: kv learn start WEEK, status, check [WEEK], run WEEK, watch WEEK, stop WEEK, hint WEEK TASK, solution WEEK TASK, bugs WEEK, or export DIR");
    }

    /** For help and completion. */
    static final class Weeks implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Week.names().iterator();
        }
    }
}
