package kvstore.cli.explain;

import java.io.IOException;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.data.SingleKeyParser;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv explain delete KEY}. */
@Command(
        name = "delete",
        description = "Deletes a key, and shows the steps.")
final class ExplainDeleteCommand extends Subcommand {
    @Mixin
    ExplainCommand.Form form = new ExplainCommand.Form();

    @Parameters(arity = "0..*", paramLabel = "KEY", description = "The key.")
    List<String> words = List.of();

    ExplainDeleteCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        byte[] key = SingleKeyParser.of("explain delete", words);
        Limits.checkKey(key);
        try (KeyValueStore store = context.openToExplain()) {
            return form.print(ExplainedOperation.delete(store, key), context);
        }
    }
}
