package kvstore.cli.maintenance;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.data.RangeFlags;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv compact}. */
@Command(
        name = "compact",
        description = "Merges tables, which removes overwritten and deleted data.",
        footer = {
            "",
            "The engine leveled merges tables in the background. This command merges all of them now, or those "
                    + "with keys in a range. It needs as much free disk space as the merged tables take."
        })
@Uses(STORE)
public final class CompactCommand extends Subcommand {
    @Mixin
    RangeFlags keys = new RangeFlags();

    public CompactCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        KeyRange range = keys.range();
        try (KeyValueStore store = context.openExisting("compact")) {
            long before = tableBytes(store);
            try {
                new MergeDisplay(context, store).compact(range);
            } catch (UnsupportedOperationException e) {
                if (context.flags().server().isPresent() || Failures.isStub(e) || Engines.isSimple(context.engine())) {
                    throw e;
                }
                throw new IllegalArgumentException(
                        "the engine '" + context.engine().name()
                                + "' does not compact; leveled does, and 'kv upgrade' converts an lsm store to leveled",
                        e);
            }
            if (store.stats().value("table_size").isPresent()) { // a student's own engine may report no sizes
                context.note("kv: " + ByteSize.rounded(before) + " of tables before, "
                        + ByteSize.rounded(tableBytes(store)) + " now");
            }
        }
        return ExitStatus.DONE;
    }

    private static long tableBytes(KeyValueStore store) {
        return store.stats().value("table_size").orElse(0);
    }
}
