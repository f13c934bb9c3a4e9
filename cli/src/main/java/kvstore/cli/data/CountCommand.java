package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Suggestion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv count}. */
@Command(name = "count", description = "Prints the number of keys.")
@Uses(STORE)
public final class CountCommand extends Subcommand {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Same as --prefix.")
    @Nullable
    String prefix;

    @Mixin
    RangeFlags keys = new RangeFlags();

    @Mixin
    IsolationFlags isolation = new IsolationFlags();

    public CountCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        KeyRange range = keys.range(prefix);
        long count;
        try (KeyValueStore store = isolation.open(context)) {
            count = isolation.of(context).count(store, range);
        }
        context.out().println(Long.toString(count));
        if (count == 0) {
            Suggestion.withoutStar(range).ifPresent(hint -> context.note("kv: " + hint));
        }
        return ExitStatus.DONE;
    }
}
