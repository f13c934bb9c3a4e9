package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ClusterReport;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv cluster status}. */
@Command(
        name = "status",
        description = "Shows the state of each node, and what to do if something is wrong.",
        footer = {
            "",
            "'behind' is the replication lag: log entries that a node has not applied yet.",
            "'rollback' is the oldest release that can still run the cluster.",
            "'tolerates' is how many more failures the cluster survives in the worst case.",
            "Exit status: 0 if all nodes are healthy, 4 if there is a problem.",
            "",
            "Example: kv cluster status --connect 10.0.0.1:7401"
        })
@Uses(CLUSTER)
final class ClusterStatusCommand extends Subcommand {
    @Option(names = "--json", description = "Print a JSON array with an object for each node.")
    boolean json;

    ClusterStatusCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterNodes nodes = ClusterCommand.nodes(context);
        context.flags().warnOfExpiry(nodes.login());
        ClusterReport report = ClusterReport.withMembershipCheck(nodes);
        if (json) {
            context.out().println(report.json());
        } else {
            for (String line : report.table()) {
                context.out().println(line);
            }
            context.out().println(report.rollback());
            context.out().println(report.tolerance());
        }
        context.out().flush(); // so that a terminal shows the table before the problems
        report.problems().forEach(context::note);
        report.warnings().forEach(context::note);
        report.hint().ifPresent(context::note);
        return report.problems().isEmpty() ? ExitStatus.DONE : ExitStatus.IO_ERROR;
    }
}
