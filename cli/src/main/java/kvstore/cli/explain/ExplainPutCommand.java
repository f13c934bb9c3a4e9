package kvstore.cli.explain;

import java.io.IOException;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.data.KeyAndValue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv explain put KEY VALUE}. */
@Command(
        name = "put",
        description = "Sets the value of a key, and shows the steps.")
final class ExplainPutCommand extends Subcommand {
    @Mixin
    ExplainCommand.Form form = new ExplainCommand.Form();

    @Parameters(
            arity = "0..*",
            paramLabel = "KEY VALUE",
            description = "The key and its value; - reads it from standard input.")
    List<String> words = List.of();

    ExplainPutCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        KeyAndValue given = KeyAndValue.of("explain put", words, context);
        try (KeyValueStore store = context.open()) {
            return form.print(ExplainedOperation.put(store, given.key(), given.value()), context);
        }
    }
}
