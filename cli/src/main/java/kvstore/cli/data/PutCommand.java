package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.ClusterStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv put KEY VALUE}. */
@Command(
        name = "put",
        description = "Sets the value of a key.",
        footer = {
            "",
            "Quote a value for the shell: kv put user:1 '{\"name\":\"Alice\"}'",
            "or pipe it, byte for byte:   kv put user:1 - < value.json",
            "After --, every word is a key or a value, even - or --ttl. In a script:",
            "  kv put -- \"$key\" \"$value\"",
            "  kv put --stdin -- \"$key\" < value.json"
        })
@Uses(STORE)
public final class PutCommand extends Subcommand {
    @Mixin
    KeyAndValue given = new KeyAndValue();

    @Mixin
    PutCondition condition = new PutCondition();

    public PutCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        byte[] key = given.key("put");
        Optional<String> refusal = put(key, given.readValue(context), condition.timeToLive());
        refusal.ifPresentOrElse(
                why -> context.note("kv: " + why),
                () -> context.noteDone(context.flags().style().ok()));
        return refusal.isPresent() ? ExitStatus.NOT_FOUND : ExitStatus.DONE;
    }

    /** Writes the value; returns the reason if the condition fails. */
    private Optional<String> put(byte[] key, byte[] value, Optional<Duration> timeToLive) throws IOException {
        boolean here = context.flags().server().isEmpty() && condition.ifVersion == null;
        if (condition.isGiven() && !here) {
            try (ClusterStore store =
                    context.openCluster(condition.ifAbsent ? "put --if-absent" : "put --if-version")) {
                return condition.put(store, key, value);
            }
        }
        try (KeyValueStore store = context.open()) {
            if (condition.ifAbsent && store.get(key) != null) { // no other process can write: the store is locked
                return Optional.of(PutCondition.HAS_ENTRY);
            }
            if (timeToLive.isPresent()) {
                store.put(key, value, timeToLive.get());
            } else {
                store.put(key, value);
            }
        }
        return Optional.empty();
    }
}
