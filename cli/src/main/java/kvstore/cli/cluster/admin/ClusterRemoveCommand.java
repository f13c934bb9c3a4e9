package kvstore.cli.cluster.admin;

import java.io.IOException;
import java.util.Optional;
import kvstore.cli.cluster.ConnectedNodes;
import kvstore.cli.cluster.LocalMembers;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv cluster remove NODE}. */
@Command(
        name = "remove",
        description = "Removes a node from the cluster, and deletes its directory.",
        footer = {
            "",
            "Clients are not interrupted. Refuses if the remaining nodes could not keep the",
            "cluster running. With --connect, stop the node and delete its directory",
            "yourself.",
            "",
            "Example: kv cluster remove n4"
        })
final class ClusterRemoveCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name or number, such as n4 or 4; or leader.")
    @SuppressWarnings("NullAway.Init")
    String node;

    @Mixin
    Confirmation confirmation = new Confirmation();

    ClusterRemoveCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<ConnectedNodes> connected = ClusterCommand.connected(context);
        return connected.isPresent()
                ? remove(connected.get())
                : remove(ClusterCommand.of(context).members());
    }

    private int remove(ConnectedNodes nodes) throws IOException, InterruptedException {
        String leaving = nodes.idOf(node);
        if (!isWanted(NodeName.of(leaving) + " will leave the cluster, and can rejoin only as a new node")) {
            return ExitStatus.USAGE;
        }
        var unused = nodes.ask(asked -> asked.remove(leaving));
        context.printDone(
                NodeName.of(leaving)
                        + " does not belong to the cluster any more; stop it (a service: 'systemctl disable --now kvstore'), and delete its directory");
        return ExitStatus.DONE;
    }

    private int remove(LocalMembers members) throws IOException, InterruptedException {
        String leaving = members.nameOf(node);
        if (!isWanted(leaving + " will leave the cluster, and its directory will be deleted")) {
            return ExitStatus.USAGE;
        }
        String removed = members.remove(leaving);
        context.printDone(removed + " does not belong to the cluster any more, and its directory is deleted");
        return ExitStatus.DONE;
    }

    private boolean isWanted(String consequence) throws IOException {
        boolean wanted = confirmation.isGiven(context, consequence);
        if (wanted && ClusterCommand.nodes(context).state().isDivided()) {
            context.noteDone("Moving its replicas to other nodes …");
        }
        return wanted;
    }
}
