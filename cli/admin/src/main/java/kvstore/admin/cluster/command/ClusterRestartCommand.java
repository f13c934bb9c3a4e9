package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv cluster restart [NODE]}. */
@Command(
        name = "restart",
        description = "Starts all stopped nodes, or one of them.",
        footer = {
            "",
            "A node whose directory is gone is replaced only if you name it as NODE. The new",
            "node gets the data from the other replicas, and the old directory can never",
            "rejoin. On a terminal, the command asks first.",
            "",
            "Example: kv cluster restart n1"
        })
@Uses({DATA, CONNECT})
final class ClusterRestartCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "The node's name or number. Default: all stopped nodes.")
    @Nullable
    String node;

    @Mixin
    Confirmation confirmation = new Confirmation();

    ClusterRestartCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = ClusterCommand.of(context);
        String replaced = node == null || cluster.hasDirectory(node)
                ? null
                : cluster.members().nameOf(node);
        if (replaced != null && !isReplacementConfirmed(replaced)) {
            return ExitStatus.USAGE;
        }
        List<LocalNode> started = cluster.restart(node);
        String names = started.stream().map(LocalNode::name).collect(Collectors.joining(", "));
        List<String> lost = node == null ? cluster.withoutDirectory() : List.of();
        if (!names.isEmpty()) {
            context.printDone(names + " started");
        } else if (node != null) {
            context.printDone(cluster.members().nameOf(node) + " is already running");
        } else {
            context.printDone(lost.isEmpty() ? "All nodes are running" : "All nodes that have a directory are running");
        }
        context.out().flush(); // so that a terminal shows this line before the notes
        if (replaced != null) {
            context.note("kv: " + replaced + " had no directory, and was replaced by a new node");
        }
        lost.forEach(name -> context.note("kv: " + name + " has no directory; 'kv cluster status' shows what to do"));
        for (LocalNode other : cluster.nodes()) {
            if (other.isPaused()) {
                context.note(
                        "kv: " + other.name() + " is paused; resume it with 'kv cluster resume " + other.name() + "'");
            }
        }
        List<String> awaited = cluster.awaited();
        if (!awaited.isEmpty()) {
            context.note("kv: requests block until a quorum is running; 'kv cluster restart' also starts "
                    + String.join(", ", awaited));
        }
        return ExitStatus.DONE;
    }

    private boolean isReplacementConfirmed(String name) throws IOException {
        return confirmation.isGiven(
                context,
                name
                        + " has no directory. If it is a member, a new node will replace it, and copy the data from the others");
    }
}
