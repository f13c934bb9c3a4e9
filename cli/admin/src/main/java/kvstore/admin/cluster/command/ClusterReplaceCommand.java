package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import kvstore.admin.cluster.LocalMembers;
import kvstore.admin.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv cluster replace NODE}. */
@Command(
        name = "replace",
        description = "Replaces a node that has lost its data, or cannot start, with a new node.",
        footer = {
            "",
            "The new node has the same name and address, and gets the data from the other",
            "replicas. The old node's directory is deleted. For a node on another machine,",
            "run 'kv node --join ADDRESS --replaces NODE' there.",
            "",
            "Example: kv cluster replace n2"
        })
@Uses({DATA, CONNECT})
final class ClusterReplaceCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name or number, such as n2 or 2; or leader.")
    @SuppressWarnings("NullAway.Init")
    String node;

    @Mixin
    Confirmation confirmation = new Confirmation();

    ClusterReplaceCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the exit hook is never referenced
    public Integer call() throws IOException, InterruptedException {
        LocalMembers members = ClusterCommand.of(context).members();
        String lost = members.nameOf(node);
        if (!confirmation.isGiven(
                context,
                "The directory of " + lost
                        + " will be deleted, and a new node will copy the data from the other replicas")) {
            return ExitStatus.USAGE;
        }
        try (ProgressDisplay copying = ProgressDisplay.ofSteps(context, "copy", 1);
                ShutdownHook ignored = ShutdownHook.closes(
                        this::noteInterruption, context.environment().err())) {
            LocalNode replaced = members.replace(lost, copying::of);
            context.printDone(replaced.name() + " was replaced and has caught up");
        }
        return ExitStatus.DONE;
    }

    private void noteInterruption() {
        context.noteDone("\n'kv cluster status' shows whether the replacement continues, or must be repeated");
    }
}
