package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import java.util.List;
import kvstore.admin.cluster.DataCheck;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.v1.Checksum;
import picocli.CommandLine.Command;

/** {@code kv cluster check}. */
@Command(
        name = "check",
        description = "Checks consistency by comparing the data of all replicas.",
        footer = {
            "",
            "Each replica also verifies its tables; a corrupt one is reported and repaired.",
            "Clients are not interrupted. The nodes also run this check every six hours;",
            "'kv cluster status' reports any mismatch.",
            "",
            "Example: kv cluster check"
        })
@Uses(CLUSTER)
final class ClusterCheckCommand extends Subcommand {
    ClusterCheckCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<List<Checksum>> groups = DataCheck.checksumsOf(ClusterCommand.nodes(context));
        if (groups.stream().anyMatch(copies -> copies.stream().distinct().count() > 1)) {
            throw new IOException("the nodes have different data; 'kv cluster status' shows which to replace");
        }
        long entries =
                groups.stream().mapToLong(copies -> copies.get(0).getEntries()).sum();
        String same = groups.size() == 1 ? "All nodes have the same data: " : "All replicas have the same data: ";
        context.printDone(same + entries + (entries == 1 ? " entry" : " entries"));
        return ExitStatus.DONE;
    }
}
