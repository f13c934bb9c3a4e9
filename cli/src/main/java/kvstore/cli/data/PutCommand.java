package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.ClusterStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv put KEY VALUE}. */
@Command(
        name = "put",
        description = "Sets the value of a key.",
        footer = {
            "",
            "Quote a value for the shell: kv put user:1 '{\"name\":\"Alice\"}'",
            "or pipe it, byte for byte:   kv put user:1 - < value.json",
            "The word after the key is the value, even one like -h: kv put mode -h",
            "Put -- before a key that is also an option name: kv put -- --plain 1"
        })
@Uses(STORE)
public final class PutCommand extends Subcommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "KEY VALUE",
            description = "The key and its value; - reads it from standard input.")
    List<String> words = List.of();

    @Mixin
    PutCondition condition = new PutCondition();

    public PutCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        KeyAndValue given = KeyAndValue.of("put", words, context);
        Optional<String> refusal = put(given, condition.timeToLive());
        refusal.ifPresentOrElse(
                why -> context.note("kv: " + why),
                () -> context.noteDone(context.flags().style().ok()));
        return refusal.isPresent() ? ExitStatus.NOT_FOUND : ExitStatus.DONE;
    }

    /** Writes the value; returns the reason if the condition fails. */
    private Optional<String> put(KeyAndValue given, Optional<Duration> timeToLive) throws IOException {
        boolean here = context.flags().server().isEmpty() && condition.ifVersion == null;
        if (condition.isGiven() && !here) {
            try (ClusterStore store =
                    context.openCluster(condition.ifAbsent ? "put --if-absent" : "put --if-version")) {
                return condition.put(store, given.key(), given.value());
            }
        }
        try (KeyValueStore store = context.open()) {
            if (condition.ifAbsent
                    && store.get(given.key()) != null) { // no other process can write: the store is locked
                return Optional.of(PutCondition.HAS_ENTRY);
            }
            if (timeToLive.isPresent()) {
                store.put(given.key(), given.value(), timeToLive.get());
            } else {
                store.put(given.key(), given.value());
            }
        }
        return Optional.empty();
    }
}
