package kvstore.cli.explain;

import java.io.IOException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.data.ScanFlags;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv explain scan}. */
@Command(
        name = "scan",
        description = "Reads a range of keys, and shows where the entries came from.")
final class ExplainScanCommand extends Subcommand {
    @Mixin
    ExplainCommand.Form form = new ExplainCommand.Form();

    @Mixin
    ScanFlags flags = new ScanFlags();

    ExplainScanCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        KeyRange range = flags.range();
        try (KeyValueStore store = context.openToExplain()) {
            return form.print(ExplainedOperation.scan(store, range, flags.reverse, flags.limit), context);
        }
    }
}
