package kvstore.cli.cluster.admin;

import java.io.IOException;
import java.util.concurrent.Callable;
import kvstore.cli.cluster.LocalCluster;
import kvstore.cli.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Version;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv cluster pause NODE} and {@code kv cluster resume NODE}. */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
final class ClusterPauseCommand implements Callable<Integer> {
    private final CommandContext context;
    private final boolean pause;

    @Parameters(paramLabel = "NODE", description = "The node's name or number, such as n1 or 1; or leader.")
    @SuppressWarnings("NullAway.Init")
    String node;

    private ClusterPauseCommand(CommandContext context, boolean pause) {
        this.context = context;
        this.pause = pause;
    }

    static CommandLine pause(CommandContext context) {
        return named(
                "pause",
                "Freezes a node, as if its machine were suspended, for example to test failover.",
                "Example: kv cluster pause leader",
                new ClusterPauseCommand(context, true));
    }

    static CommandLine resume(CommandContext context) {
        return named(
                "resume",
                "Resumes a paused node.",
                "Example: kv cluster resume n1",
                new ClusterPauseCommand(context, false));
    }

    private static CommandLine named(String name, String description, String example, ClusterPauseCommand command) {
        CommandLine line = new CommandLine(command);
        line.getCommandSpec().name(name).usageMessage().description(description).footer("", example);
        return line;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = ClusterCommand.of(context);
        LocalNode meant = cluster.node(node);
        if (pause) {
            cluster.pause(meant);
        } else {
            cluster.resume(meant);
        }
        context.printDone(
                                pause
                                        ? meant.name() + " is paused; 'kv cluster resume " + meant.name()
                                                + "' resumes it"
                                        : meant.name() + " resumed");
        return ExitStatus.DONE;
    }
}
