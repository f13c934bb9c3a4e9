package kvstore.cli.cluster.admin;

import java.io.IOException;
import kvstore.cli.cluster.LocalCluster;
import kvstore.cli.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv cluster cut A B}. */
@Command(
        name = "cut",
        description = "Injects a network partition between two nodes.",
        footer = {
            "",
            "Both nodes keep running and clients can reach them, but they cannot reach each",
            "other until 'kv cluster heal'.",
            "",
            "Example: kv cluster cut leader n2"
        })
final class ClusterCutCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "A", description = "A node: its name or number, such as n1 or 1; or leader.")
    @SuppressWarnings("NullAway.Init")
    String one;

    @Parameters(index = "1", paramLabel = "B", description = "Another node.")
    @SuppressWarnings("NullAway.Init")
    String other;

    ClusterCutCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        LocalCluster cluster = ClusterCommand.of(context);
        LocalNode first = cluster.node(one);
        LocalNode second = cluster.node(other);
        cluster.network().cut(first, second);
        context.printDone(first.name() + " and " + second.name()
                                + " are partitioned from each other; 'kv cluster heal' reconnects them");
        return ExitStatus.DONE;
    }
}
