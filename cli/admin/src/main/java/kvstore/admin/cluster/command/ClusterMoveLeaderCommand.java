package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import java.util.Optional;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.MovedGroup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv cluster move-leader [NODE]}. */
@Command(
        name = "move-leader",
        description = "Transfers leadership to another node, for example before maintenance.",
        footer = {
            "",
            "In a sharded cluster, the old leader transfers every shard that it leads. It is",
            "given no shard to lead until it restarts, or for ten minutes.",
            "",
            "Example: kv cluster move-leader n2"
        })
@Uses(CLUSTER)
final class ClusterMoveLeaderCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "The new leader's name or number. Default: any other node.")
    @Nullable
    String node;

    ClusterMoveLeaderCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<ConnectedNodes> connected = ClusterCommand.connected(context);
        MoveLeaderReply moved;
        if (connected.isPresent()) {
            ConnectedNodes nodes = connected.get();
            String next = node == null ? "" : nodes.idOf(node);
            moved = nodes.ask(asked -> asked.moveLeads(next));
        } else {
            moved = ClusterCommand.of(context).members().moveLeads(Optional.ofNullable(node));
        }
        context.printDone(NodeName.of(moved.getLeader()) + " leads");
        for (MovedGroup group : moved.getMovedList()) {
            int last = group.getFirstSlot() + group.getSlots() - 1;
            context.out()
                    .println("slots " + group.getFirstSlot() + " to " + last + ": " + NodeName.of(group.getLeader()));
        }
        return ExitStatus.DONE;
    }
}
