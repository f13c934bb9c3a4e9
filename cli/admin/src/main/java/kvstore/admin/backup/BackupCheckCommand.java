package kvstore.admin.backup;

import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.util.Optional;
import kvstore.admin.cluster.BackupLocations;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.EntryCount;
import kvstore.cli.terminal.ExitStatus;
import kvstore.production.backup.BackupSelector;
import kvstore.production.backup.StoredBackup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv backup check DIR}. */
@Command(
        name = "check",
        description = "Reads a whole backup and verifies that it can be restored.",
        footer = {"", "Example: kv backup check /backups/shop"})
@Uses(TUNING)
final class BackupCheckCommand extends Subcommand {
    @Parameters(
            paramLabel = "DIR",
            description =
                    "A directory or s3://bucket/prefix, to check the newest backup of each cluster there; or one manifest.")
    String directory = "";

    BackupCheckCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            BackupSelector backups = BackupLocations.select(directory, scratch, context);
            PartialBackups.warnOfSkipped(backups, context);
            for (StoredBackup backup : backups.newestOfEachCluster()) {
                StoredBackup.Checked checked =
                        backup.check(scratch.path(), context.flags().storeOptions());
                Optional<String> loss = PartialBackups.loss(backup);
                if (loss.isPresent()) {
                    throw new IOException(backup.name() + " is " + loss.get()
                            + "; 'kv restore --accept-loss' restores its " + EntryCount.format(checked.entries()));
                }
                context.printDone(backup.name() + " is intact: " + EntryCount.format(checked.entries()) + " in "
                        + ByteSize.rounded(checked.bytes()));
            }
        }
        return ExitStatus.DONE;
    }
}
