package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.store.PrefixDeletion;
import kvstore.cli.terminal.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv delete KEY} and {@code kv delete --prefix P}. */
@Command(
        name = "delete",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Deletes a key, or all keys with a prefix. A missing key is not an error.",
        footer = {
            "",
            "In a directory of the engine leveled, --prefix is atomic and takes constant time, but older releases can"
                    + " then no longer open the store. Other stores delete the keys in batches: after a failure, some"
                    + " may remain, so run the command again.",
            "",
            "Put -- before a key that looks like an option: kv delete -- --plain"
        })
@Uses(STORE)
public final class DeleteCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(
            names = "--prefix",
            paramLabel = "P",
            parameterConsumer = KeyArgument.class,
            description = "Delete all keys with this prefix. This cannot be undone.")
    @Nullable
    String prefix;

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Parameters(arity = "0..*", paramLabel = "KEY", description = "The key.")
    List<String> words = List.of();

    public DeleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (prefix != null) {
            return deletePrefix(CommandContext.bytes(prefix));
        }
        byte[] key = SingleKeyParser.of("delete", words);
        Limits.checkKey(key);
        try (KeyValueStore store = context.openToChange("delete")) {
            Optional<String> hint = PrefixDeletion.insteadOfPattern(key, store);
            if (hint.isPresent()) {
                context.note("kv: " + hint.get());
                return ExitStatus.DONE;
            }
            store.delete(key);
        }
        context.noteDone(context.flags().style().deleted());
        return ExitStatus.DONE;
    }

    private int deletePrefix(byte[] prefix) throws IOException {
        if (!words.isEmpty()) {
            throw new IllegalArgumentException("delete takes either a key or --prefix; quote a prefix with spaces");
        }
        PrefixDeletion deletion = new PrefixDeletion(prefix, context.hasRangeTombstones());
        try (KeyValueStore store = context.openToChange("delete")) {
            if (!deletion.matchesAnyKey(store)) {
                context.note("kv: " + deletion.noMatch());
                return ExitStatus.DONE;
            }
            if (!confirmation.isGiven(context, deletion.consequence())) {
                return ExitStatus.USAGE;
            }
            deletion.run(store);
        }
        context.noteDone(context.flags().style().deleted());
        return ExitStatus.DONE;
    }
}
