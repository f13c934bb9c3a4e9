package kvstore.cli.backup;

import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import kvstore.cli.command.BackupLocations;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.EntryCount;
import kvstore.cli.terminal.ExitStatus;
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
            for (StoredBackup backup :
                    BackupLocations.select(directory, scratch, context).newestOfEachCluster()) {
                StoredBackup.Checked checked =
                        backup.check(scratch.path(), context.flags().storeOptions());
                context.printDone(backup.name() + " is intact: " + EntryCount.format(checked.entries()) + " in "
                        + ByteSize.rounded(checked.bytes()));
            }
        }
        return ExitStatus.DONE;
    }
}
