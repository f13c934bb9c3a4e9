package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.RootAccess;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code kv cluster start|stop|status|…}. */
@Command(
        name = "cluster",
        description = "Runs a cluster: several nodes that replicate data with Raft.",
        footer = {
            "",
            "'kv cluster start' starts three nodes on this machine. Their files are in",
            "./cluster, or in the directory given by --data. For other machines, see",
            "'kv node --help'. With --connect ADDRESS of any node, status, balance, check,",
            "move-leader and remove also work on a remote cluster.",
            "",
            "Example: kv cluster start"
        })
@Uses({DATA, CONNECT})
public final class ClusterCommand extends CommandGroup {
    private ClusterCommand() {
        super("cluster needs a subcommand: kv cluster start, status,"
                + " stop, add, remove NODE, replace NODE, balance,"
                + " move-leader, check, recover, set, monitoring DIR, or,"
                + " to inject faults, kill NODE, pause NODE, resume NODE,"
                + " restart [NODE], cut A B, heal");
    }

    public static CommandLine with(CommandContext context) {
        CommandLine line = new CommandLine(new ClusterCommand());
        line.addSubcommand("start", new ClusterStartCommand(context));
        line.addSubcommand("status", new ClusterStatusCommand(context));
        line.addSubcommand("stop", new ClusterStopCommand(context));
        line.addSubcommand("add", new ClusterAddCommand(context));
        line.addSubcommand("remove", new ClusterRemoveCommand(context));
        line.addSubcommand("replace", new ClusterReplaceCommand(context));
        line.addSubcommand("balance", new ClusterBalanceCommand(context));
        line.addSubcommand("move-leader", new ClusterMoveLeaderCommand(context));
        line.addSubcommand("check", new ClusterCheckCommand(context));
        line.addSubcommand("recover", new ClusterRecoverCommand(context));
        line.addSubcommand("set", new ClusterSetCommand(context));
        line.addSubcommand("monitoring", new ClusterMonitoringCommand(context));
        line.addSubcommand("kill", new FaultCommands.Kill(context));
        line.addSubcommand("restart", new ClusterRestartCommand(context));
        line.addSubcommand("pause", new FaultCommands.Pause(context));
        line.addSubcommand("resume", new FaultCommands.Resume(context));
        line.addSubcommand("cut", new FaultCommands.Cut(context));
        line.addSubcommand("heal", new FaultCommands.Heal(context));
        return line;
    }

    /**
     * Returns the nodes named by {@code --connect} or KV_CONNECT. Empty for a cluster in a local directory, which
     * supports more operations.
     */
    static Optional<ConnectedNodes> connected(CommandContext context) throws IOException {
        Optional<String> addresses = context.flags().server();
        boolean isLocal = context.flags().connect == null
                && addresses.isPresent()
                && Files.exists(directory(context))
                && of(context).hasNodeAt(addresses.get());
        return isLocal || addresses.isEmpty()
                ? Optional.empty()
                : Optional.of(ConnectedNodes.at(addresses.get(), context.flags().login()));
    }

    /** Returns the nodes of the selected cluster, local or remote. */
    public static ClusterNodes nodes(CommandContext context) throws IOException {
        Optional<ConnectedNodes> connected = connected(context);
        return connected.isPresent() ? connected.get() : of(context);
    }

    /**
     * Returns the local cluster in the {@code --data} directory.
     *
     * @throws IllegalArgumentException if {@code --connect} was given
     */
    static LocalCluster of(CommandContext context) throws IOException {
        if (context.flags().connect != null) {
            throw new IllegalArgumentException("this command needs the nodes' processes or files, so it only works"
                    + " on a local cluster; leave out --connect, or see 'kv node --help'");
        }
        RootAccess.checkCluster(directory(context));
        String javaOptions = context.environment().variable("KV_JAVA_OPTS");
        return new LocalCluster(
                directory(context), NodeProcesses.ofThisProgram(javaOptions == null ? "" : javaOptions));
    }

    private static Path directory(CommandContext context) {
        String data = context.flags().data;
        return Path.of(data == null ? "cluster" : data);
    }
}
