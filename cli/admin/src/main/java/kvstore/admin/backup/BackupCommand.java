package kvstore.admin.backup;

import static kvstore.cli.command.FlagGroup.CLUSTER;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import kvstore.admin.cluster.BackupLocations;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.admin.cluster.command.ClusterCommand;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.EntryCount;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeClient;
import kvstore.net.Login;
import kvstore.production.backup.BackupRun;
import kvstore.production.backup.BackupTarget;
import kvstore.production.s3.S3Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv backup DIR}. */
@Command(
        name = "backup",
        description = "Backs up a running cluster.",
        footer = {
            "",
            "The backup contains every write acknowledged before it began. Later backups to",
            "the same directory are incremental. Without --connect, backs up the cluster in",
            "./cluster, or in the directory given by --data.",
            "",
            "An object store needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Optional:",
            "AWS_ENDPOINT_URL, AWS_REGION and AWS_SESSION_TOKEN.",
            "",
            "'kv backup list DIR' lists the backups, and 'kv backup check DIR' verifies one.",
            "'kv restore DIR --into-empty' restores one into a new cluster.",
            "",
            "Example: kv backup /backups/shop --keep 14 --connect 10.0.0.1:7401"
        })
@Uses({CLUSTER, TUNING})
public final class BackupCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "A directory for backups of this cluster, or s3://bucket/prefix.")
    String directory = "";

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "Afterwards, delete all but the newest N backups. Default:" + " keep all.")
    @Nullable
    Integer keep;

    @Option(
            names = "--no-reread",
            description =
                    "Reuse the files of earlier backups without verifying them, if reading them is too expensive.")
    boolean noReread;

    private BackupCommand(CommandContext context) {
        super(context);
    }

    public static CommandLine with(CommandContext context) {
        return new CommandLine(new BackupCommand(context))
                .addSubcommand("check", new BackupCheckCommand(context))
                .addSubcommand("list", new BackupListCommand(context));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (directory.isEmpty()) {
            throw new IllegalArgumentException("backup needs the name of a directory: kv backup DIR");
        }
        if (keep != null && keep < 1) {
            throw new IllegalArgumentException("--keep must be at least 1, not " + keep);
        }
        if (!S3Address.isMeant(directory)) {
            // Needs no temporary directory, so it also works on a read-only root file system.
            return backUp(BackupLocations.localTarget(directory));
        }
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            return backUp(BackupLocations.target(directory, scratch, context));
        }
    }

    private int backUp(BackupTarget target) throws IOException, InterruptedException {
        ClusterNodes nodes = ClusterCommand.nodes(context);
        String address = nodes.ask(NodeClient::address);
        Login login = nodes.login();
        BackupRun.Result done = BackupRun.run(
                addresses(address, nodes),
                login,
                target,
                keep == null ? BackupRun.KEEP_ALL : keep,
                context.flags().storeOptions(),
                !noReread);
        done.warnings().forEach(warning -> context.note("kv: warning: " + warning));
        long there = done.bytes() - done.newBytes();
        context.printDone(done.entries().map(EntryCount::format).orElse("All entries") + "; "
                + ByteSize.rounded(done.newBytes()) + " new"
                + (there == 0 ? "" : ", " + ByteSize.rounded(there) + " reused")
                + (noReread && there > 0 ? "; new files verified: " : "; backup verified: ") + done.name());
        recordTime(address, login);
        return ExitStatus.DONE;
    }

    /** Adds the addresses that the user gave, because behind forwarded ports the other nodes are reachable only there. */
    static String addresses(String reached, ClusterNodes nodes) {
        return nodes instanceof ConnectedNodes connected
                ? reached + "," + String.join(",", connected.given())
                : reached;
    }

    /** Updates the time that the status and the stale-backup alert use. The backup is valid even if this fails. */
    private void recordTime(String address, Login login) {
        try (NodeClient node = new NodeClient(address, login)) {
            node.noteBackup();
        } catch (IOException e) {
            context.note("kv: the backup is complete, but some nodes could not be notified: " + e.getMessage());
        }
    }
}
