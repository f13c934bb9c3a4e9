package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.MINE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.launch.Deployment;
import kvstore.course.launch.Program;
import kvstore.course.learn.Week;
import kvstore.course.raft.node.RaftCluster;
import kvstore.simple.raft.NodeFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv raft start [N]}. */
@Command(
        name = "start",
        description = "Starts Raft nodes as processes on this machine. The first run creates their cluster.",
        footer = {
            "",
            "Their files are in ./raft, or in the directory given by --data. Use them with --connect,"
                    + " like a server: they support put, get, delete and scan.",
            "With --mine, the nodes run your Raft on your engine, also after a restart.",
            "Redis clients use each port plus 100.",
            "This cluster is for teaching. For real data, use 'kv cluster start'."
        })
@Uses({DATA, MINE})
final class RaftStartCommand extends Subcommand {
    private static final int DEFAULT_SIZE = 3;
    private static final int MAX_NODES = 7;
    private static final int DEFAULT_PORT = 7701;
    private static final int LAST_PORT = 65_000;

    @Parameters(arity = "0..1", paramLabel = "N", description = "Number of nodes in a new cluster: 1 to 7. Default 3.")
    @Nullable
    Integer size;

    @Option(
            names = "--port",
            paramLabel = "FIRST",
            description = "Port of the first node in a new cluster; the other nodes use the following ports."
                    + " Default 7701. Raft traffic uses each port plus 200.")
    @Nullable
    Integer firstPort;

    RaftStartCommand(CommandContext context) {
        super(context);
    }

    /** Returns the cluster that {@code --data} names. If there is none, the exception explains how to create it. */
    static RaftCluster existing(CommandContext context) throws IOException {
        return RaftCluster.in(directory(context))
                .orElseThrow(() -> new IOException(
                        "there is no Raft cluster in " + directory(context) + "; 'kv raft start' begins one"));
    }

    /** Returns the code that {@code --mine} selects, or else the code that the cluster last ran. */
    static Program program(CommandContext context) throws IOException {
        Deployment.requireIndependent(directory(context));
        return context.flags().mine
                ? Program.ofOwnRaft(context.environment())
                : Program.of(Week.WEEK7, directory(context), null, context.environment());
    }

    private static Path directory(CommandContext context) {
        String data = context.flags().data;
        return Path.of(data == null ? "raft" : data);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<RaftCluster> known = RaftCluster.in(directory(context));
        if (known.isPresent() && (size != null || firstPort != null)) {
            throw new IllegalArgumentException(
                    "this cluster has its nodes and ports already; start it without them, or "
                            + "begin another one elsewhere with --data DIR");
        }
        boolean isSimple =
                context.flags().mine || (known.isPresent() && known.get().usesSimpleEngine());
        Program program = program(context); // first, so that a compiler error leaves no cluster behind
        RaftCluster cluster = known.isPresent()
                ? known.get()
                : RaftCluster.create(
                        directory(context),
                        checkedSize(),
                        checkedPort(),
                        isSimple ? NodeFiles.SIMPLE_ENGINE : RaftCluster.DEFAULT_ENGINE);
        if (isSimple) {
            cluster.requireSimpleEngine();
        }
        Deployment.of(cluster).start(List.of(), program, context.environment());
        List<String> addresses = Deployment.of(cluster).addresses();
        context.out().println(context.flags().style().clusterReady(addresses.size(), String.join(", ", addresses)));
        context.out()
                .println(context.flags()
                        .style()
                        .hint("Try: ./kv --connect " + addresses.getFirst()
                                + " put user:1 Alice      ./kv raft status"));
        if (isSimple) {
            context.out()
                    .println(context.flags()
                            .style()
                            .hint("Or:  redis-cli -p " + cluster.ports("n1").get(1) + " set user:1 Alice"));
        }
        return ExitStatus.DONE;
    }

    private int checkedSize() {
        int nodes = size == null ? DEFAULT_SIZE : size;
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("a cluster has 1 to " + MAX_NODES + " nodes, not " + nodes);
        }
        return nodes;
    }

    private int checkedPort() {
        int port = firstPort == null ? DEFAULT_PORT : firstPort;
        if (port < 1 || port > LAST_PORT) {
            throw new IllegalArgumentException("--port is a number from 1 to " + LAST_PORT + ", not " + port);
        }
        return port;
    }
}
