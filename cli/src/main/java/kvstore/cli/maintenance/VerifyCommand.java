package kvstore.cli.maintenance;

import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.MINE;

import java.io.IOException;
import kvstore.VerifyReport;
import kvstore.VerifyReport.FileReport;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.directory.ReadOnlyStore;
import picocli.CommandLine.Command;

/** {@code kv verify}. */
@Command(
        name = "verify",
        description = "Checks every byte of the store, and changes nothing.",
        footer = {
            "",
            "Exit status 3 if a file is corrupt: the output names the file and the position.",
            "Exit status 4 if a file cannot be read, or has a newer format."
        })
@Uses({LOCATION, ENGINE, MINE})
public final class VerifyCommand extends Subcommand {
    public VerifyCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        context.requireStore("verify");
        StoreFlags flags = context.flags();
        VerifyReport report = ReadOnlyStore.verify(context.engine(), flags.directoryPath(), flags.storeOptions());
        for (FileReport file : report.files()) {
            context.out().println(line(file));
        }
        context.out().flush();
        for (FileReport file : report.files()) {
            file.damage().ifPresent(damage -> context.note("kv: " + damage.getMessage()));
        }
        return report.sound() ? ExitStatus.DONE : ExitStatus.DAMAGED;
    }

    private static String line(FileReport file) {
        String what = file.damage().isPresent() ? "DAMAGED" : "sound";
        String note = file.note().isEmpty() ? "" : " (" + file.note() + ")";
        return Escaping.visible(what + "  " + file.file() + "  " + file.kind() + ", " + file.entries() + " entries, "
                + ByteSize.rounded(file.bytes()) + note);
    }
}
