package kvstore.admin.backup;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import kvstore.admin.cluster.BackupLocations;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.production.backup.StoredBackup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv backup list DIR}. */
@Command(
        name = "list",
        description = "Lists the backups in a directory, without verifying their files.",
        footer = {"", "Example: kv backup list /backups/shop"})
@Uses({})
final class BackupListCommand extends Subcommand {
    @Parameters(paramLabel = "DIR", description = "A directory or s3://bucket/prefix.")
    String directory = "";

    BackupListCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            List<String> unreadable = new ArrayList<>();
            List<StoredBackup> backups = BackupLocations.select(directory, scratch, context)
                    .all((name, cause) -> unreadable.add("cannot read " + name + " (" + cause.getMessage() + ")"));
            for (StoredBackup backup : backups) {
                context.out().println(describe(backup));
            }
            if (!unreadable.isEmpty()) {
                throw new IOException(String.join("; ", unreadable) + "; repair such a file, or move it elsewhere");
            }
            if (backups.isEmpty()) {
                throw new IOException("there is no backup in " + directory + "; 'kv backup' makes one");
            }
        }
        return ExitStatus.DONE;
    }

    private static String describe(StoredBackup backup) {
        return String.join(
                "  ",
                Escaping.visible(backup.name()),
                backup.time()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse("time unknown"),
                "cluster " + backup.cluster(),
                ByteSize.rounded(backup.bytes()),
                PartialBackups.loss(backup).orElse("complete"));
    }
}
