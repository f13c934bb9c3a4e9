package kvstore.course.live;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.MINE;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kv view}. */
@Command(
        name = "view",
        description = "Shows a store or a cluster at work as a page in the browser.",
        footer = {
            "",
            "By default, the store is a temporary one, which is removed at the end. With --data, a new or empty "
                    + "directory becomes a store and is kept; an existing store is only read, unless --write is given. "
                    + "KV_DATA is ignored.",
            "Unless options or variables say otherwise, writes have durability interval, so that you can"
                    + " see the log being fsynced, and memtables have 256KB, so that they fill quickly.",
            "",
            "With --connect ADDRESS of any node, the page shows that cluster instead: its nodes, shards,"
                    + " leaders, replication lag and problems. Nothing is written to the cluster. KV_CONNECT is"
                    + " ignored.",
            "",
            "The page is available on this machine only, at a secret address, which is printed to standard "
                    + "output. Ctrl-C ends it."
        })
@Uses(
        value = {DATA, CONNECT},
        local = {MINE, ENGINE, DURABILITY, TUNING},
        connected = LOGIN,
        connect = Connect.BY_FLAG)
public final class ViewCommand extends Subcommand {
    private static final int LARGEST_PORT = 65_535;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Mixin
    LiveFlags live = new LiveFlags();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port of the page; 0 for any free port. Default ${DEFAULT-VALUE}.")
    int port = 7040;

    public ViewCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the shutdown hook is never referenced in the try body
    public Integer call() throws IOException {
        if (port < 0 || port > LARGEST_PORT) {
            throw new IllegalArgumentException("--port is a number from 0 to " + LARGEST_PORT + ", not " + port);
        }
        ViewServer.requirePort(port);
        if (context.flags().connect != null) {
            return showCluster(context.flags().server().orElseThrow());
        }
        try (LiveViewSession session = LiveViewSession.begin(live.plan(context));
                ViewServer server = ViewServer.start(session, port);
                ShutdownHook ignored =
                        ShutdownHook.closes(session, context.environment().err())) {
            session.removeLeftOvers(told -> context.note("kv: " + told));
            if (!live.paused && session.mayWrite()) {
                session.play();
            }
            serveAt(server.address());
        }
        return ExitStatus.DONE;
    }

    private int showCluster(String addresses) throws IOException {
        for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
            if (CommandSpec.forAnnotatedObject(new LiveFlags()).findOption(given.longestName()) != null) {
                throw new IllegalArgumentException(
                        given.longestName() + " is for a store, and does not go with --connect; leave it out");
            }
        }
        FollowedCluster cluster = new FollowedCluster(addresses, context.flags().login());
        cluster.look(); // fail now on a wrong address instead of serving an empty page
        try (ClusterView view = ClusterView.start(cluster, port)) {
            serveAt(view.address());
        }
        return ExitStatus.DONE;
    }

    private void serveAt(String address) throws IOException {
        context.out().println(address);
        context.out().flush();
        context.note("kv: open it in a browser on this machine; Ctrl-C ends it");
        waitForever();
    }

    /** Blocks until the process terminates or the thread is interrupted. */
    private static void waitForever() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
