package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ClusterState;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.admin.cluster.FaultTolerance;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalMembers;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Member;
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
@Uses(CLUSTER)
final class ClusterRemoveCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name, number or ID, such as n4 or 4; or leader.")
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
        return connected.isPresent() ? remove(connected.get()) : remove(ClusterCommand.of(context));
    }

    private int remove(ConnectedNodes nodes) throws IOException, InterruptedException {
        String leaving = nodes.idOf(node);
        if (!confirmation.isGiven(
                context, NodeName.of(leaving) + " will leave the cluster, and can rejoin only as a new node")) {
            return ExitStatus.USAGE;
        }
        FaultTolerance before = begin(nodes);
        String remaining = nodes.ask(asked -> asked.remove(leaving)).getMembersList().stream()
                .map(Member::getAddress)
                .collect(Collectors.joining(","));
        context.printDone(
                NodeName.of(leaving)
                        + " does not belong to the cluster any more; stop it (a service: 'systemctl disable --now kvstore'), and delete its directory");
        warnOfLowerTolerance(before, ConnectedNodes.at(remaining, nodes.login()));
        return ExitStatus.DONE;
    }

    private int remove(LocalCluster cluster) throws IOException, InterruptedException {
        LocalMembers members = cluster.members();
        String leaving = members.nameOf(node);
        if (!confirmation.isGiven(context, leaving + " will leave the cluster, and its directory will be deleted")) {
            return ExitStatus.USAGE;
        }
        FaultTolerance before = begin(cluster);
        int directories = cluster.nodes().size();
        String removed = members.remove(leaving);
        context.printDone(removed + " does not belong to the cluster any more"
                + (cluster.nodes().size() < directories
                        ? ", and its directory is deleted"
                        : "; if it has a directory elsewhere, stop the node and delete that directory"));
        warnOfLowerTolerance(before, cluster);
        return ExitStatus.DONE;
    }

    /** Announces the replica moves, if any, and returns the tolerance before the removal. */
    private FaultTolerance begin(ClusterNodes nodes) throws IOException {
        ClusterState state = nodes.state();
        if (state.isDivided()) {
            context.noteDone("Moving its replicas to other nodes …");
        }
        return FaultTolerance.of(state);
    }

    private void warnOfLowerTolerance(FaultTolerance before, ClusterNodes remaining) throws IOException {
        if (before.zones().orElse(0) == 0) {
            return;
        }
        context.out().flush(); // so that a terminal shows the result before the warning
        try {
            FaultTolerance.of(remaining.state())
                    .zoneWarningSince(before)
                    .ifPresent(warning -> context.note("kv: " + warning));
        } catch (IOException e) { // the removal itself has succeeded
            context.note("kv: cannot check the remaining zone tolerance: " + e.getMessage());
        }
    }
}
