package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Map;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ClusterState;
import kvstore.admin.cluster.FaultTolerance;
import kvstore.admin.cluster.RebalanceDriver;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.placement.NewGroups;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.cluster.v1.BalanceReply;
import kvstore.production.settings.SettingsClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv cluster balance}. */
@Command(
        name = "balance",
        description = "Shards the data across the nodes, if there are four or more.",
        footer = {
            "",
            "Before sharding, every node stores all data, and one node leads. Afterwards,",
            "each shard ('group' in the output) has 3 replicas and its own leader. Sharding",
            "cannot be undone. Batches and transactions stay atomic, but are slower across",
            "shards. Plain scans and watches are consistent only within each shard.",
            "",
            "For 5 replicas, run 'kv cluster set replicas 5', before or after sharding.",
            "",
            "Clients are not interrupted. After Ctrl-C, run the command again to resume. The",
            "cluster rebalances automatically when you add nodes later.",
            "",
            "Example: kv cluster start 5 && kv cluster balance"
        })
@Uses(CLUSTER)
final class ClusterBalanceCommand extends Subcommand {
    @Option(
            names = "--shards",
            paramLabel = "N",
            description = "The number of shards, from 2 to 32; it cannot change later. Default: 8.")
    @Nullable
    Integer shards;

    @Mixin
    Confirmation confirmation = new Confirmation();

    ClusterBalanceCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the exit hook is never referenced
    public Integer call() throws IOException, InterruptedException {
        if (shards != null) {
            NewGroups.checkCount(shards);
        }
        ClusterNodes nodes = ClusterCommand.nodes(context);
        ClusterState state = nodes.state();
        if (state.canBeDivided()) {
            announceTolerance(nodes, state);
        }
        if (state.canBeDivided()
                && !confirmation.isGiven(
                        context,
                        "The data will be split into shards. Writes across shards stay atomic but are slower,"
                                + " and plain scans and watches are consistent only within each shard")) {
            return ExitStatus.USAGE;
        }
        BalanceReply even;
        try (Shown shown = new Shown(context);
                ShutdownHook ignored = ShutdownHook.closes(
                        shown::interrupted, context.environment().err())) {
            even = (shards == null ? RebalanceDriver.of(nodes) : RebalanceDriver.of(nodes, shards)).finish(shown::at);
        }
        context.printDone("The cluster is balanced: " + even.getGroups() + " shards, with " + even.getCopies()
                + (even.getCopies() == 1 ? " replica each" : " replicas each"));
        return ExitStatus.DONE;
    }

    private void announceTolerance(ClusterNodes nodes, ClusterState state) throws IOException, InterruptedException {
        Map<String, ByteString> settings = nodes.ask(node -> new SettingsClient(node).all());
        int replicas = PlacementSettings.in(settings).replicas();
        FaultTolerance now = FaultTolerance.of(state);
        FaultTolerance after = FaultTolerance.afterSharding(state, replicas);
        context.note("With a replication factor of " + replicas + ", the sharded cluster will tolerate "
                + after.describe() + " (now: " + now.describe() + ")"
                + (after.nodes() < now.nodes() ? "; 'kv cluster set replicas 5' keeps the present tolerance" : ""));
    }

    /** Shows rebalancing progress: a bar on a terminal, otherwise one line for each new step. */
    private static final class Shown implements AutoCloseable {
        private final CommandContext context;
        private final ProgressDisplay bar;
        private int most = 1;
        private String said = "";

        Shown(CommandContext context) {
            this.context = context;
            this.bar = ProgressDisplay.ofSteps(context, "balance", most);
        }

        void at(BalanceReply state) {
            most = Math.max(most, state.getMovesLeft());
            bar.of(most - state.getMovesLeft(), most);
            bar.at(most - state.getMovesLeft(), state.getWaitingFor());
            String next = state.getWaitingFor();
            if (!context.environment().terminals().err() && !next.isEmpty() && !next.equals(said)) {
                said = next;
                context.note(next);
            }
        }

        void interrupted() {
            context.noteDone("\nThe cluster remains available; 'kv cluster balance' resumes rebalancing");
        }

        @Override
        public void close() {
            bar.close();
        }
    }
}
