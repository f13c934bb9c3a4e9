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

/** {@code kv explain get KEY}. */
@Command(
        name = "get",
        description = "Reads a key, and shows where its value came from.")
final class ExplainGetCommand extends Subcommand {
    @Mixin
    ExplainCommand.Form form = new ExplainCommand.Form();

    @Parameters(arity = "0..*", paramLabel = "KEY", description = "The key.")
    List<String> words = List.of();

    ExplainGetCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        byte[] key = SingleKeyParser.of("explain get", words);
        Limits.checkKey(key);
        try (KeyValueStore store = context.openToExplain()) {
            return form.print(ExplainedOperation.get(store, key), context);
        }
    }
}
